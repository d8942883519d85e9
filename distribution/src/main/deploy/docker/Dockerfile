# An image of a node. In the directory that holds the distribution:
#
#   docker build --file lockstep-0.5.0/deploy/docker/Dockerfile --build-arg VERSION=0.5.0 --tag lockstep:0.5.0 .
#   docker run --env LOCKSTEP_INSECURE=true --volume lockstep-data:/data --publish 127.0.0.1:7400:7400 \
#     --stop-timeout 60 lockstep:0.5.0
#
# That is a single node to try things with, which lets in whoever reaches it. Settings are variables: LOCKSTEP_MEMBERS=…,
# and LOCKSTEP_ADMIN_PASSWORD_FILE=… in place of LOCKSTEP_INSECURE. Without --stop-timeout Docker kills a node after 10 s,
# which may still be answering. Publish a port under its own number: clients are told the address of LOCKSTEP_MEMBERS.
# compose.yaml runs three nodes with TLS.
FROM eclipse-temurin:25-jre

ARG VERSION
ADD lockstep-${VERSION}.tar.gz /opt/
RUN ln -s /opt/lockstep-${VERSION} /opt/lockstep \
    && ln -s /opt/lockstep/bin/lockstep /usr/local/bin/lockstep \
    && useradd --system --uid 7400 lockstep \
    # Some platforms run the container as an arbitrary user in the root group.
    && install --directory --owner lockstep --group root --mode 0770 /data /archive

USER lockstep
VOLUME /data
EXPOSE 7400 7410 7480 7490
ENV JAVA_OPTS="-XX:MaxRAMPercentage=40" \
    LOCKSTEP_CLUSTER=demo \
    LOCKSTEP_NODE=n1 \
    LOCKSTEP_MEMBERS=n1=127.0.0.1:7410:7400 \
    LOCKSTEP_BIND=0.0.0.0 \
    LOCKSTEP_DATA=/data

# The launcher script execs Java, so that the signal from docker stop reaches the JVM.
ENTRYPOINT ["lockstep"]
CMD ["start"]
