# What is worth an alert. `page` wakes somebody, `ticket` waits for the morning. Each names the page to
# follow; a test keeps names, figures and pages together, and examples stand in alerts_test.yml.
groups:
  - name: lockgate-duties
    rules:
      - alert: LockgateClockOverdue
        expr: >-
          max by (code) (lockgate_clocks{code!~"C4|C7|C9|C16",state="overdue"}) > 0
        for: 0m
        labels: {severity: page}
        annotations:
          summary: "A statutory clock is overdue and no reason is given."
          runbook: docs/runbooks/alerts.md#a-statutory-deadline-is-near
      - alert: LockgateClockDue
        expr: >-
          max by (code) (lockgate_clocks{code!~"C4|C7|C9|C16",state=~"one-day|due"}) > 0
        for: 0m
        labels: {severity: ticket}
        annotations:
          summary: "A statutory clock ends today or on the next working day."
          runbook: docs/runbooks/alerts.md#a-statutory-deadline-is-near
      - alert: LockgateSignedPackLate
        expr: >-
          max(lockgate_signed_packs_late) > 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "Every partner has signed a pack, and it has not gone to the Panel."
          runbook: docs/runbooks/alerts.md#a-signed-pack-has-not-left
      - alert: LockgateSearchLate
        expr: >-
          max(lockgate_searches_late) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "A case has not been searched for its new register, so its copies wait."
          runbook: docs/runbooks/alerts.md#a-case-is-still-being-searched
      - alert: LockgateDeliveryParked
        expr: >-
          max by (kind) (lockgate_deliveries{state="parked"}) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "An email or a pack was given up and waits for a person."
          runbook: docs/runbooks/alerts.md#a-delivery-is-parked
      - alert: LockgateDeadLetters
        expr: >-
          max by (queue) (lockgate_dead_letters) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "A message between services was given up and waits for a person."
          runbook: docs/runbooks/alerts.md#dead-letters
      - alert: LockgateUploadsWait
        expr: >-
          max(lockgate_uploads{state="waiting"}) > 0
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "Uploads wait for the antivirus check."
          runbook: docs/runbooks/alerts.md#the-antivirus-is-down
  - name: lockgate-integrity
    rules:
      - alert: LockgateIntegrity
        expr: >-
          sum by (service, code) (increase(lockgate_alarms_total[1h])) > 0
        for: 0m
        labels: {severity: page}
        annotations:
          summary: "Something read was not what was written."
          runbook: docs/runbooks/alerts.md#fsck-reports-a-problem
      - alert: LockgateStoreFaults
        expr: >-
          max by (reason) (lockgate_scrub_findings{reason!="orphan"}) > 0
        for: 0m
        labels: {severity: page}
        annotations:
          summary: "The background check found stored objects that are lost or altered."
          runbook: docs/runbooks/alerts.md#fsck-reports-a-problem
      - alert: LockgateLogNotPublished
        expr: >-
          max(lockgate_log_entries) > max(lockgate_log_published_entries) and max(lockgate_log_checkpoint_age_seconds) > 300
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The public log has been behind the log for ten minutes."
          runbook: docs/runbooks/alerts.md#the-log-does-not-verify
      - alert: LockgateWitness
        expr: >-
          max by (state) (lockgate_log_witnesses{state=~"refused|unusable|ahead|differs"}) > 0
        for: 10m
        labels: {severity: page}
        annotations:
          summary: "A witness does not go on from the log that it knows."
          runbook: docs/runbooks/alerts.md#the-log-does-not-verify
      - alert: LockgateKeyringCopyAway
        expr: >-
          max(lockgate_keyring_copies{state="away"}) > 0
        for: 10m
        labels: {severity: page}
        annotations:
          summary: "A copy of the keyring does not answer: no new case can be opened, although deadlines run, and no destruction is certified."
          runbook: docs/runbooks/alerts.md#a-copy-of-the-keyring-does-not-answer
      - alert: LockgateSandbox
        expr: >-
          sum by (program) (increase(lockgate_sandbox_runs_total{reason="sandbox-unavailable"}[15m])) > 0
        for: 0m
        labels: {severity: page}
        annotations:
          summary: "Files are not read because they could not be isolated."
          runbook: docs/runbooks/alerts.md#the-sandbox-is-unavailable
  - name: lockgate-running
    rules:
      - alert: LockgateDown
        expr: >-
          up{job=~"lockgate|expected"} == 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "A process does not answer."
          runbook: docs/runbooks/alerts.md#lockgate-does-not-start
      - alert: LockgateLoopWaits
        expr: >-
          max by (service) (lockgate_loops{state="waiting"}) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "A loop of a worker died and does not come back."
          runbook: docs/runbooks/alerts.md#requests-are-slow-or-fail
      - alert: LockgateRestarts
        expr: >-
          sum by (service, job, reason) (increase(lockgate_restarts_total[15m])) > 3
        for: 0m
        labels: {severity: ticket}
        annotations:
          summary: "A loop of a worker keeps dying."
          runbook: docs/runbooks/alerts.md#requests-are-slow-or-fail
      - alert: LockgateTimerFails
        expr: >-
          sum by (service, job, reason) (increase(lockgate_ticks_total{reason!="done"}[15m])) > 3
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "A timer keeps failing."
          runbook: docs/runbooks/alerts.md#requests-are-slow-or-fail
      - alert: LockgateErrors
        expr: >-
          sum by (service) (rate(lockgate_http_requests_total{status=~"5.."}[5m])) / sum by (service) (rate(lockgate_http_requests_total[5m])) > 0.02
        for: 10m
        labels: {severity: page}
        annotations:
          summary: "More than two of a hundred requests fail."
          runbook: docs/runbooks/alerts.md#requests-are-slow-or-fail
      - alert: LockgateSlow
        expr: >-
          histogram_quantile(0.95, sum by (service, le) (rate(lockgate_http_seconds_bucket[5m]))) > 1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "Answers take longer than a second."
          runbook: docs/runbooks/alerts.md#requests-are-slow-or-fail
      - alert: LockgateQueueLong
        expr: >-
          max by (queue) (lockgate_queue_depth) > 1000
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "Work arrives faster than it is done."
          runbook: docs/runbooks/alerts.md#requests-are-slow-or-fail
      - alert: LockgateFiguresFail
        expr: >-
          sum by (service, reason) (increase(lockgate_figures_failed_total[15m])) > 3
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Figures cannot be looked up, so other alerts may be blind."
          runbook: docs/runbooks/alerts.md#requests-are-slow-or-fail
      - alert: LockgateMemory
        expr: >-
          process_resident_memory_bytes{job="lockgate"} > 2e9
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "A process holds more than two gigabytes."
          runbook: docs/runbooks/alerts.md#requests-are-slow-or-fail
  - name: lockgate-servers
    rules:
      - alert: LockgateEventsNotSent
        expr: >-
          max by (service) (lockgate_outbox_oldest_seconds) > 120
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "Events are not sent: the broker is away, full or refuses them."
          runbook: docs/runbooks/alerts.md#rabbitmq-is-down
      - alert: LockgateBrokerDown
        expr: >-
          up{job="broker"} == 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "The broker does not answer."
          runbook: docs/runbooks/alerts.md#rabbitmq-is-down
      - alert: LockgateBrokerAlarm
        expr: >-
          max(rabbitmq_alarms_free_disk_space_watermark) > 0 or max(rabbitmq_alarms_memory_used_watermark) > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "The broker takes nothing: it is short of disk or memory."
          runbook: docs/runbooks/alerts.md#rabbitmq-is-down
      - alert: LockgateDiskFilling
        expr: >-
          min by (instance) (lockgate_disk_free_bytes{place="data"} / lockgate_disk_size_bytes{place="data"}) < 0.1
        for: 10m
        labels: {severity: page}
        annotations:
          summary: "Less than a tenth of a data disk is free."
          runbook: docs/runbooks/alerts.md#the-disk-is-full
      - alert: LockgateLogLinesLost
        expr: >-
          sum by (service) (increase(lockgate_log_lines_lost_total[15m])) > 0
        for: 0m
        labels: {severity: ticket}
        annotations:
          summary: "Log lines had no room."
          runbook: docs/runbooks/alerts.md#the-disk-is-full
      - alert: LockgateClockWrong
        expr: >-
          max by (instance) (abs(lockgate_time_seconds - timestamp(lockgate_time_seconds))) > 5
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "A machine's clock is more than five seconds off."
          runbook: docs/runbooks/alerts.md#a-machines-clock-is-wrong
