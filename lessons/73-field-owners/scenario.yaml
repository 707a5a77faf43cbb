apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: field-owners
spec:
  timeline:
  - name: on-call
    when: "since('asked') > duration('1s')"
    do: {kubectl: "patch deployment web --field-manager=on-call --patch='{\"spec\": {\"replicas\": 4}}'"}
  # The last goal asks whether this step has run, so that it remembers a drop after the HPA has corrected it.
  - name: dropped
    when: "since('handover') > duration('0s') && (!exists('Deployment', 'web') || get('Deployment', 'web').spec.replicas < 2)"
    reveal: Never
    do: {focus: []}
