# A pin whose base image is missing fails on loopback, without contacting a registry.
ARG K3S_VERSION=latest
FROM localhost/rancher/k3s:${K3S_VERSION}
LABEL node=k3s
