# The base of Quorate's own image, so that the tests need no further one.
FROM eclipse-temurin:25-jre-noble
RUN apt-get update -qq && apt-get install -qq --yes --no-install-recommends python3 >/dev/null
WORKDIR /app
CMD ["python3", "store.py"]
