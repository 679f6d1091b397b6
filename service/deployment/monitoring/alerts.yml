groups:
  - name: thalweg
    rules:
      - alert: ThalwegDown
        expr: up{job="thalweg"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
      - alert: ThalwegCannotStore
        expr: thalweg_store_full == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Clients of {{ $labels.instance }} cannot save edits: its disk is full, or its writes fail or wait"
      - alert: ThalwegWritesFail
        expr: increase(thalweg_store_failures_total[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "Writes of {{ $labels.instance }} fail; see its log"
      - alert: ThalwegDocumentsFail
        expr: increase(thalweg_document_failures_total[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} had to restart documents or cannot load them; see its log"
      - alert: ThalwegSlow
        expr: histogram_quantile(0.99, sum by (le, instance) (rate(thalweg_broadcast_latency_seconds_bucket[5m]))) > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "1 % of the edits on {{ $labels.instance }} take more than 0.5 s to reach other clients"
      - alert: ThalwegDefersEdits
        expr: rate(thalweg_edits_deferred_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps deferring edits; does a rule throw or take too long?"
      - alert: ThalwegReloadsReplicas
        expr: rate(thalweg_replica_load_seconds_sum[5m]) > 0.5
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} spends half its time loading replicas; raise replica-memory"
      - alert: ThalwegProjectionStalled
        expr: thalweg_projection_stalled == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The projection {{ $labels.projection }} on {{ $labels.instance }} hangs, keeps failing or cannot read its feed"
      - alert: ThalwegClusterDisagrees
        expr: thalweg_cluster_disagreements > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The cluster of {{ $labels.instance }} has other nodes than its database; see its log"
      - alert: ThalwegRefusesTokens
        expr: sum by (instance) (rate(thalweg_tokens_refused_total{reason!="expired"}[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejects more than one token per second; was a key replaced?"
      - alert: ThalwegWebhooksFail
        expr: >-
          sum by (instance) (rate(thalweg_webhook_failures_total[30m])) > 0
          unless sum by (instance) (rate(thalweg_webhook_deliveries_total[30m])) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "No webhook accepts the events of {{ $labels.instance }}; can it reach the internet?"
      - alert: ThalwegCertificateExpires
        expr: thalweg_certificate_expires - time() < 7 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires in less than 7 days and was not renewed"
      - alert: ThalwegFewFiles
        expr: process_files_open_files / process_files_max_files > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses 80 % of its open files; raise ulimit -n"
