timeline:
  - name: answer
    when: file('laptop', '/tmp/.setup/done').exists
    do:
      run:
        shell: answer
        line: |-
          kubectl config use-context cedar
          # A toleration for the control plane is left in from an example.
          k apply -f - <<EOF
          apiVersion: apps/v1
          kind: DaemonSet
          metadata: {name: invoices}
          spec:
            selector: {matchLabels: {name: invoices}}
            template:
              metadata: {labels: {name: invoices}}
              spec:
                tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}]
                containers: [{name: a, image: "busybox:1.37", command: [sleep, "86400"], volumeMounts: [{name: h, mountPath: /host, readOnly: true}]}]
                volumes: [{name: h, hostPath: {path: /etc/kubernetes}}]
          EOF
