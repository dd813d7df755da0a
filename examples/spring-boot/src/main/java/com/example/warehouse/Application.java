package com.example.warehouse;

import dev.longboat.client.LongboatClient;
import dev.longboat.concurrent.TypedStore;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Orders oars and ships them. Only the bean {@link #store} knows where the data is. */
@SpringBootApplication
public class Application {
    public static void main(String[] arguments) {
        SpringApplication.run(Application.class, arguments).close();
    }

    /** Spring closes it with the application. */
    @Bean
    TypedStore store(@Value("${longboat.location:localhost:50051}") String location) {
        return LongboatClient.connect(location);
    }

    @Bean
    CommandLineRunner workday(Warehouse warehouse) {
        return arguments -> {
            warehouse.receive("oar", 2);
            for (int i = 0; i < 3; i++) {
                System.out.println("ordered: " + warehouse.order("oar"));
            }
            System.out.println("shipped: " + warehouse.ship());
        };
    }
}
