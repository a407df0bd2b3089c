groups:
  - name: garrison
    rules:
      # garrison watch has already waited for --stalled-after
      - alert: GarrisonRunStalled
        expr: garrison_run_state{state="stalled"} == 1
        labels:
          severity: warning
        annotations:
          summary: The server is alive but makes no step; /healthz names the sites that it waits for.

      - alert: GarrisonServerDown
        expr: garrison_run_state{state=~"dead|failed|stopped"} == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: The run is unfinished, and its state is {{ $labels.state }}.

      # A server that restarts stays in no state for long. The three parts find three restarts in
      # an hour, restarts that fall between the scrapes, and rare ones that undo all progress.
      - alert: GarrisonServerRestarting
        expr: >
          (
            max without (state) (changes(garrison_run_state{state=~"waiting|dead|failed"}[1h])) >= 6
            or (
              changes(garrison_state_since_timestamp_seconds[1h]) >= 10
              unless ignoring (state) max_over_time(garrison_run_state{state="stalled"}[1h]) == 1
            )
            or (
              resets(garrison_step[3h]) >= 2
              and max_over_time(garrison_step[3h]) <= max_over_time(garrison_step[3h] offset 3h)
            )
          )
          unless ignoring (state) garrison_run_state{state="complete"} == 1
        labels:
          severity: critical
        annotations:
          summary: The server keeps restarting; its log has the cause.

      - alert: GarrisonRunWaiting
        expr: garrison_run_state{state="waiting"} == 1
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: The server has waited an hour for enough sites to begin.

      - alert: GarrisonSiteAbsent
        expr: garrison_site_connected == 0 and on (job, instance) garrison_run_state{state=~"training|stalled"} == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Site {{ $labels.site }} is not connected.

      - alert: GarrisonSiteSuspect
        expr: garrison_site_faulty == 1
        labels:
          severity: warning
        annotations:
          summary: Site {{ $labels.site }} has sent opposed, oversized or defective proposals; the run's page has the evidence.

      - alert: GarrisonWatchDown
        expr: up{job="garrison"} == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: garrison watch does not answer, so the run's state is unknown.
