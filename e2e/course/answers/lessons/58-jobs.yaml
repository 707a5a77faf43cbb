- goal: idempotent
  wrong: |
    kubectl get cronjob invoices -o yaml | sed 's/send?/&key=$JOB_COMPLETION_INDEX\&/; s/sleep 10/sleep 2/' | kubectl replace -f -
  says: archiving the invoice
