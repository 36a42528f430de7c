# A debug container with raftdiag and a shell, from what "make release" built:
#
#   docker buildx build -f internal/dev/packaging/Dockerfile dist
#   kubectl debug node/NODE -it --image=ghcr.io/raftdiag/raftdiag -- \
#     raftdiag analyze '/host/var/log/pods/kube-system_etcd-*/etcd/'
ARG BASE=busybox:1.37
FROM ${BASE}
# BuildKit sets this for each platform. A default would hide its value.
ARG TARGETARCH
COPY build/linux_${TARGETARCH}/raftdiag /usr/bin/raftdiag
LABEL org.opencontainers.image.source="https://github.com/raftdiag/raftdiag" \
      org.opencontainers.image.licenses="Apache-2.0"
CMD ["sh"]
