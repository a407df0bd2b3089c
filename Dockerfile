# bin/deploy --export archive --to garrison.tar.gz && docker build -t garrison .
# The release tarball (docs/install.md) does as well, under that name.
# Any base with bash, glibc 2.34, libstdc++ and JDK 25, or newer ones, will do. kubectl cp also needs tar.
ARG BASE=eclipse-temurin:25-jdk
FROM ${BASE}
ADD garrison.tar.gz /opt/garrison
RUN cd /opt/garrison && { [ -d bin ] || ln -s garrison-*/* .; } \
  && chmod -R a+rX /opt/garrison && mkdir -p /home/garrison && chown 10001 /home/garrison \
  && echo 'garrison:x:10001:10001::/home/garrison:/bin/sh' >>/etc/passwd
# --build-arg GPU=yes adds the libraries for --use-gpu. Some clusters mount NVIDIA's driver below /usr/local/nvidia.
ARG GPU=
ENV GARRISON_GPU_DIR=/opt/garrison-gpu LD_LIBRARY_PATH=${GPU:+/usr/local/nvidia/lib64}
RUN [ -z "$GPU" ] || { /opt/garrison/bin/garrison gpu install && chmod -R a+rX "$GARRISON_GPU_DIR"; }
USER 10001
ENV HOME=/home/garrison
WORKDIR /home/garrison
ENTRYPOINT ["/opt/garrison/bin/garrison-task"]
