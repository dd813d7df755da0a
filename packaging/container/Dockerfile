# Longboat in a container, from the archive with its own Java runtime. docs/containers.md says how to run it.
#
#   make dist
#   docker build --file packaging/container/Dockerfile --tag longboat:2.0.0 target
ARG BASE=debian:13-slim
FROM ${BASE}

# curl is for the health check. The home is /tmp, so that lbclient can keep a login while the rest is read-only.
RUN apt-get update \
    && apt-get install --yes --no-install-recommends curl \
    && rm -rf /var/lib/apt/lists/* \
    && groupadd --gid 10001 longboat \
    && useradd --uid 10001 --gid 10001 --home-dir /tmp --no-create-home --no-log-init --shell /usr/sbin/nologin longboat \
    && install --directory --owner longboat --group longboat --mode 770 /data /secrets

# ADD keeps the times of the jars, on which the start caches depend. The last command fails if the archive is for
# another processor.
ARG VERSION=2.0.0
ADD longboat-${VERSION}-linux-*.tar.gz /opt/
RUN ln -s "longboat-${VERSION}" /opt/longboat && /opt/longboat/bin/lbclient --version

# The server's settings are variables, so that arguments of `docker run` add to them. LONGBOAT_CA and LONGBOAT_URL are
# for lbclient under `docker exec`.
ENV PATH=/opt/longboat/bin:/usr/local/bin:/usr/bin:/bin \
    HOME=/tmp \
    LB_DATA=/data/store \
    LB_LISTEN=0.0.0.0 \
    LB_SECURE=true \
    LB_HTTP_PORT=8080 \
    LONGBOAT_CA=/data/store/tls/authority.crt \
    LONGBOAT_URL=longboat://root@localhost:50051

USER 10001:10001
WORKDIR /data
VOLUME /data
EXPOSE 50051 8080

# Plaintext is tried only where there may be no TLS, because the server warns of a client that speaks the wrong one.
HEALTHCHECK --interval=10s --timeout=5s --start-period=1m \
    CMD ["sh", "-c", "url=127.0.0.1:$LB_HTTP_PORT/health/ready; [ $LB_SECURE != true ] && [ ! $LB_TLS_CERT ] && curl -fs http://$url || curl -fsk https://$url || exit 1"]

# The launcher ends in exec, so the server is process 1 and gets the signals.
ENTRYPOINT ["lbserver"]
