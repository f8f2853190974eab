# The image of the proxies of TwemproxyPool: nutcracker 0.5 and HAProxy from Debian, and a user that isn't root. HAProxy
# only runs with TLS, or with a previous password.
#   docker build -t REGISTRY/twemproxy:0.5.0-debian12 infra/images/twemproxy
FROM docker.io/library/debian:bookworm-slim

RUN apt-get update \
    && apt-get install --yes --no-install-recommends haproxy nutcracker \
    && rm -rf /var/lib/apt/lists/* /etc/nutcracker/nutcracker.yml \
    && groupadd --system --gid 999 proxy999 \
    && useradd --system --uid 999 --gid 999 --no-create-home --shell /usr/sbin/nologin proxy999

# The component mounts the configuration, and its agent starts nutcracker.
USER 999:999
EXPOSE 22121 22222
CMD ["nutcracker", "--help"]
