package com.example.shop;

import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.JobWorkers;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.WorkerOptions;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.schedule.BackupPlan;
import dev.longboat.schedule.ScheduledBackups;
import java.nio.file.Path;
import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;

/**
 * An embedded store with workers and backups. Each start orders one oar. The application runs until
 * Ctrl-C or SIGTERM, and Spring then closes the workers, the backups and the store.
 */
@SpringBootApplication
public class Application {
    public static void main(String[] arguments) {
        SpringApplication.run(Application.class, arguments);
    }

    /**
     * The destination is a directory on another disk, or {@code s3://bucket/prefix}. Give {@code
     * --longboat.init-backups=true} at the very first start, and never keep it in a configuration.
     */
    @Bean
    BackupPlan plan(@Value("${longboat.backups}") String destination, @Value("${longboat.init-backups:false}") boolean isNew) {
        BackupPlan plan = BackupPlan.to(destination).every(Duration.ofMinutes(1)).keep(Duration.ofDays(30));
        if (isNew) {
            ScheduledBackups.init(plan);
        }
        return plan;
    }

    /** If the data directory is lost, the store comes back from its backups. */
    @Bean
    Store store(BackupPlan plan, @Value("${longboat.data}") String directory) {
        Path data = Path.of(directory);
        ScheduledBackups.restoreIfEmpty(plan, data);
        return Store.open(data, StoreOptions.defaults().withMemoryBytes(64 << 20));
    }

    @Bean
    JobQueue<String> orders(Store store) {
        return store.queue("order/", Codec.TEXT);
    }

    @Bean
    StoreMap<String, Long> shipped(Store store) {
        return store.map("shipped/", Codec.TEXT, Codec.DECIMAL);
    }

    /** They depend on the backups, so that they also stop first when a test closes the context. */
    @Bean
    @DependsOn("backups")
    JobWorkers packers(JobQueue<String> orders, StoreMap<String, Long> shipped) {
        return orders.startWorkers(WorkerOptions.of(2), job -> {
            System.out.println("packing: " + job.value());
            Thread.sleep(Duration.ofSeconds(2));
            job.finish(() -> shipped.merge(job.value(), 1L, Long::sum));
        });
    }

    /** A health check can inject this bean, and ask for its {@code age()} and {@code failure()}. */
    @Bean
    ScheduledBackups backups(Store store, BackupPlan plan) {
        return ScheduledBackups.start(store, plan);
    }

    @Bean
    CommandLineRunner orderAnOar(JobQueue<String> orders, StoreMap<String, Long> shipped) {
        return arguments -> {
            System.out.println("shipped so far: " + shipped.getOrDefault("oar", 0L));
            orders.add("oar");
        };
    }
}
