# In the unpacked archive: docker build -f share/kubernetes/Dockerfile -t registrar .
FROM docker.io/library/eclipse-temurin:17-jre
# A new volume that Docker mounts here takes this directory's owner.
RUN install -d -o 10001 -g 10001 /data
COPY . /opt/registrar
ENV PATH=/opt/registrar/bin:$PATH
USER 10001:10001
EXPOSE 5050 5051
CMD ["reference-master", "--help"]
