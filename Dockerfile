# Targets: node (the default), for leaders and followers; loadgen, the load generator. BuildKit is not needed.
# The legacy builder leaves the other stages' images behind: docker image prune --filter label=io.quorate.stage

FROM maven:3.9-eclipse-temurin-25-noble AS build
WORKDIR /build
# Caches the dependencies: this layer has only the poms and one source file, for which Maven fetches its compiler.
COPY .mvn .mvn/
COPY pom.xml ./
COPY it/pom.xml it/
COPY bench/fixtures/pom.xml bench/fixtures/
COPY testkit/pom.xml testkit/
COPY server/core/pom.xml server/core/
COPY server/storage/pom.xml server/storage/
COPY server/node/pom.xml server/node/
COPY server/admin/pom.xml server/admin/
COPY client/pom.xml client/
COPY command/pom.xml command/
COPY server/pom.xml server/
COPY charts/pom.xml charts/
COPY loadgen/engine/pom.xml loadgen/engine/
COPY loadgen/grader/pom.xml loadgen/grader/
COPY loadgen/pom.xml loadgen/
COPY cli/pom.xml cli/
COPY server/core/src/main/java/io/quorate/core/package-info.java server/core/src/main/java/io/quorate/core/
COPY client/src/main/module client/src/main/module
RUN echo "fetching the libraries: a minute or two" && \
    mvn -B -ntp -Dmaven.test.skip=true -DskipArchives -pl cli -am package && rm -r */target */*/target
COPY server/core/src/main server/core/src/main
COPY server/storage/src/main server/storage/src/main
COPY server/node/src/main server/node/src/main
COPY server/admin/src/main server/admin/src/main
COPY client/src/main client/src/main
COPY command/src/main command/src/main
COPY server/src/main server/src/main
COPY charts/src/main charts/src/main
COPY loadgen/engine/src/main loadgen/engine/src/main
COPY loadgen/grader/src/main loadgen/grader/src/main
COPY loadgen/src/main loadgen/src/main
COPY cli/src/main cli/src/main
COPY third-party third-party/
COPY docs/learn/lab.md docs/learn/
RUN mvn -B -ntp --offline -Dmaven.test.skip=true -DskipArchives -pl cli -am package
LABEL io.quorate.stage=build


# Lays out /opt/quorate like the archive. Netty's libraries for epoll and TLS are extracted, because a running node has no
# directory in which it can unpack and execute them. server.jar and loadgen.jar are manifests that refer to the one jar.
# The modes are set, because a checkout may have been made with any umask, or unpacked without execute bits.
FROM eclipse-temurin:25-jdk-noble AS layout
WORKDIR /opt/quorate
COPY docker/certificates docker/credentials docker/entrypoint docker/for-host-user docker/livez docker/quorate ./
COPY cli/src/main/archive/bin/quorate bin/
COPY cli/src/main/archive/lib lib/
COPY --from=build /build/cli/target/quorate.jar lib/
RUN chmod -R u=rwX,go=rX . && chmod 755 * bin/quorate && \
    jar --extract --file lib/quorate.jar META-INF/native META-INF/third-party \
        io/quorate/node/java.options io/quorate/command/commands.txt && \
    mv META-INF/third-party . && chmod -R u=rwX,go=rX third-party && \
    install META-INF/native/libnetty_transport_native_epoll_*.so META-INF/native/libnetty_tcnative_linux_*.so lib/ && \
    install -m 644 io/quorate/command/commands.txt lib/ && \
    install -m 644 io/quorate/node/java.options lib/node.options && ln -s lib/node.options java.options && \
    printf 'Class-Path: lib/quorate.jar\nEnable-Native-Access: ALL-UNNAMED\n' >manifest && \
    jar --create --file server.jar --manifest manifest --main-class io.quorate.node.Main && \
    jar --create --file loadgen.jar --manifest manifest --main-class io.quorate.loadgen.Main && \
    chmod 644 *.jar && rm -r META-INF io manifest
LABEL io.quorate.stage=layout


FROM eclipse-temurin:25-jre-noble AS base
# /usr/java/packages/lib is on the default java.library.path.
RUN groupadd --system --gid 10001 quorate && \
    useradd --system --uid 10001 --gid quorate --no-create-home --home-dir / --shell /usr/sbin/nologin quorate && \
    mkdir -p /usr/java/packages && ln -s /opt/quorate/lib /usr/java/packages/lib
COPY --from=layout /opt/quorate /opt/quorate
LABEL io.quorate.stage=base


FROM base AS loadgen
# Where reports go: out/ of the working directory.
RUN install --directory --owner quorate --group quorate /out && ln -s /opt/quorate/bin/quorate /usr/local/bin/
WORKDIR /
USER 10001:10001
ARG VERSION=2.1.0
ARG REVISION=unknown
LABEL io.quorate.stage=loadgen \
      org.opencontainers.image.title="Quorate load generator" \
      org.opencontainers.image.description="Sweeps the write quorum of a Quorate cluster and proves that its replicas agree." \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}"
ENTRYPOINT ["/opt/quorate/for-host-user", "/opt/quorate/entrypoint", "sweep"]


FROM base AS node
# The mount point for DATA_DIR. A new volume inherits its owner.
RUN install --directory --owner quorate --group quorate /var/lib/quorate && ln -s /opt/quorate/quorate /usr/local/bin/
# A cache from a heap above 32 GB, the default on a large build machine, could not be used with a smaller heap.
RUN TRANSPORT=epoll bash /opt/quorate/lib/train /opt/quorate/lib/node.aot java @/opt/quorate/lib/node.options -Xmx512m \
        -jar /opt/quorate/lib/quorate.jar node
# Other machines reach the container's network only through a published port.
ENV BIND_ADDRESS=0.0.0.0 DATA_DIR=/var/lib/quorate
VOLUME /var/lib/quorate
USER 10001:10001
EXPOSE 8080
ARG VERSION=2.1.0
ARG REVISION=unknown
LABEL io.quorate.stage=node \
      org.opencontainers.image.title="Quorate" \
      org.opencontainers.image.description="A replicated key-value store over plain HTTP with a write quorum per write." \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}"
HEALTHCHECK --interval=10s --timeout=3s --start-period=20s --retries=3 CMD ["/opt/quorate/livez"]
ENTRYPOINT ["/opt/quorate/entrypoint", "node"]
