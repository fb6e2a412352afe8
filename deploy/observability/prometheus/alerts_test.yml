# Examples for `promtool test rules alerts_test.yml`.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'lockgate_outbox_oldest_seconds{service="intake", instance="a"}', values: "0 60 130 190 250 310"}
      - {series: 'lockgate_dead_letters{queue="redaction.work", instance="a"}', values: "0 1x10"}
      - {series: 'lockgate_clocks{code="C5", state="overdue", instance="a"}', values: "0 0 1x8"}
      - {series: 'lockgate_deliveries{kind="email", state="delivered", instance="a"}', values: "5x10"}
      - {series: 'lockgate_http_requests_total{service="intake", route="/", method="GET", status="200"}', values: "0+60x30"}
      - {series: 'lockgate_http_requests_total{service="intake", route="/", method="GET", status="500"}', values: "0+6x30"}
      - {series: 'lockgate_http_seconds_bucket{service="intake", route="/", le="0.5"}', values: "0+10x30"}
      - {series: 'lockgate_http_seconds_bucket{service="intake", route="/", le="1.0"}', values: "0+20x30"}
      - {series: 'lockgate_http_seconds_bucket{service="intake", route="/", le="5.0"}', values: "0+60x30"}
      - {series: 'lockgate_http_seconds_bucket{service="intake", route="/", le="+Inf"}', values: "0+60x30"}
      - {series: 'lockgate_disk_free_bytes{instance="a", place="data"}', values: "5x30"}
      - {series: 'lockgate_disk_size_bytes{instance="a", place="data"}', values: "100x30"}
      - {series: 'lockgate_log_entries{instance="a"}', values: "10x30"}
      - {series: 'lockgate_log_published_entries{instance="a"}', values: "10x30"}
      - {series: 'up{job="lockgate", instance="a"}', values: "1 0x10"}
    alert_rule_test:
      - eval_time: 5m
        alertname: LockgateEventsNotSent
        exp_alerts:
          - exp_labels: {severity: page, service: intake}
            exp_annotations:
              summary: "Events are not sent: the broker is away, full or refuses them."
              runbook: docs/runbooks/alerts.md#rabbitmq-is-down
      - {eval_time: 3m, alertname: LockgateEventsNotSent, exp_alerts: []}
      - eval_time: 7m
        alertname: LockgateDeadLetters
        exp_alerts:
          - exp_labels: {severity: page, queue: redaction.work}
            exp_annotations:
              summary: "A message between services was given up and waits for a person."
              runbook: docs/runbooks/alerts.md#dead-letters
      - eval_time: 3m
        alertname: LockgateClockOverdue
        exp_alerts:
          - exp_labels: {severity: page, code: C5}
            exp_annotations:
              summary: "A statutory clock is overdue and no reason is given."
              runbook: docs/runbooks/alerts.md#a-statutory-deadline-is-near
      - {eval_time: 1m, alertname: LockgateClockOverdue, exp_alerts: []}
      - {eval_time: 8m, alertname: LockgateDeliveryParked, exp_alerts: []}
      - {eval_time: 20m, alertname: LockgateLogNotPublished, exp_alerts: []}
      - eval_time: 20m
        alertname: LockgateErrors
        exp_alerts:
          - exp_labels: {severity: page, service: intake}
            exp_annotations:
              summary: "More than two of a hundred requests fail."
              runbook: docs/runbooks/alerts.md#requests-are-slow-or-fail
      - eval_time: 20m
        alertname: LockgateSlow
        exp_alerts:
          - exp_labels: {severity: ticket, service: intake}
            exp_annotations:
              summary: "Answers take longer than a second."
              runbook: docs/runbooks/alerts.md#requests-are-slow-or-fail
      - eval_time: 12m
        alertname: LockgateDiskFilling
        exp_alerts:
          - exp_labels: {severity: page, instance: a}
            exp_annotations:
              summary: "Less than a tenth of a data disk is free."
              runbook: docs/runbooks/alerts.md#the-disk-is-full
      - eval_time: 4m
        alertname: LockgateDown
        exp_alerts:
          - exp_labels: {severity: page, job: lockgate, instance: a}
            exp_annotations:
              summary: "A process does not answer."
              runbook: docs/runbooks/alerts.md#lockgate-does-not-start
  - interval: 1m
    input_series:  # the worker is lost, and the web process goes on reporting
      - {series: 'lockgate_signed_packs_late{instance="worker"}', values: "0 0 stale"}
      - {series: 'lockgate_signed_packs_late{instance="web"}', values: "0x4 1x5 0x3"}
    alert_rule_test:
      - {eval_time: 6m, alertname: LockgateSignedPackLate, exp_alerts: []}
      - eval_time: 8m
        alertname: LockgateSignedPackLate
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: "Every partner has signed a pack, and it has not gone to the Panel."
              runbook: docs/runbooks/alerts.md#a-signed-pack-has-not-left
      - {eval_time: 12m, alertname: LockgateSignedPackLate, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'lockgate_searches_late{instance="web"}', values: "0x2 1x8 0x3"}
    alert_rule_test:
      - {eval_time: 6m, alertname: LockgateSearchLate, exp_alerts: []}
      - eval_time: 9m
        alertname: LockgateSearchLate
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: "A case has not been searched for its new register, so its copies wait."
              runbook: docs/runbooks/alerts.md#a-case-is-still-being-searched
      - {eval_time: 13m, alertname: LockgateSearchLate, exp_alerts: []}
