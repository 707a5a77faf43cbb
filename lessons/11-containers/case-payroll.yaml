apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: payroll}
spec:
  cluster: {profile: 7}
  timeline:
  - name: setup
    at: 0s
    do:
      run: |
        kubectl run payslips --image=busybox:1.37 -- sh -c 'echo Reading 214 employees; echo Sent 214 payslips'
  experiment: {duration: 40s}
  goals:
  - name: answer
    expect: >-
      pod('payslips').restarts > 1 && get('Pod',
      'payslips').status.containerStatuses[0].lastState.terminated.exitCode == 0
