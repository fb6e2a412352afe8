# What every service gets; docs/settings.md explains each. Those in comments are optional.
apiVersion: v1
kind: ConfigMap
metadata: {name: lockgate, namespace: lockgate}
data:
  LOCKGATE_BASE_URL: https://reviews.region.example
  LOCKGATE_OTLP_URL: http://collector.monitoring:4318
  LOCKGATE_PARTNERSHIP_NAME: Exampleshire Safeguarding Children Partnership
  LOCKGATE_PARTNERSHIP_AREA: Exampleshire
  LOCKGATE_PARTNERSHIP_CONTACT: reviews@region.example, 01632 960100
  LOCKGATE_CONTACT: reviews@region.example, 01632 960100
  LOCKGATE_REQUIRE_LANDLOCK: "true"
  # LOCKGATE_REHEARSAL: "false"
  # LOCKGATE_PANEL_NAME: Child Safeguarding Practice Review Panel
  # LOCKGATE_SOURCES_FROM_MONTHS: "6"
  # LOCKGATE_SOURCES_DUE_MONTHS: "12"
  # LOCKGATE_CASE_RECORD_YEARS: "35"
  # LOCKGATE_WEB_THREADS: "32"
  # LOCKGATE_CORES: "2"
  # LOCKGATE_INNER_CA_FILE: /data/keys/ca.pem
  # LOCKGATE_LOG_JSON: "true"
  # LOCKGATE_INDEX_PUBLISHED_REVIEWS: "false"
