# In the unpacked archive: docker build -f share/kubernetes/Dockerfile -t registrar .
FROM eclipse-temurin:17-jre
COPY . /opt/registrar
ENV PATH=/opt/registrar/bin:$PATH
USER 10001:10001
EXPOSE 5050 5051
CMD ["reference-master", "--help"]
