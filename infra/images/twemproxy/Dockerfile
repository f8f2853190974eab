# The image of twemproxy: nutcracker 0.5 and HAProxy from Debian, and a user that isn't root. HAProxy only runs with
# TLS, or with a previous password. Each release publishes it for amd64 and arm64: docs/reference/images.md#twemproxy.
FROM docker.io/library/debian:bookworm-slim

RUN apt-get update \
    && apt-get install --yes --no-install-recommends haproxy nutcracker \
    && rm -rf /var/lib/apt/lists/* /etc/nutcracker/nutcracker.yml \
    && groupadd --system --gid 999 proxy999 \
    && useradd --system --uid 999 --gid 999 --no-create-home --shell /usr/sbin/nologin proxy999

# The component mounts the configuration, and its agent starts nutcracker.
USER 999:999
# This fails the build for a platform on which a program doesn't start.
RUN nutcracker --version && haproxy -v
EXPOSE 22121 22222
CMD ["nutcracker", "--help"]
