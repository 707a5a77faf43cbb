title: Make a container's file system read-only
competencies: [D4.8, D1.4, S6.4, C2.7]
track: security
minutes: 5
variables:
  directory: [/var/spool/app, /var/cache/app, /run/app]
deployments:
- name: <<app>>
  script: mkdir -p <<directory>> && echo started > <<directory>>/state && exec sleep 86400
  pod: {terminationGracePeriodSeconds: 1}
text: Make the root file system of the container of the Deployment `<<app>>` read-only. The application must keep working, with the same command. Do not make a whole system directory such as `/etc` or `/var` writable.
docs: [https://kubernetes.io/docs/tasks/configure-pod-container/security-context/]
checks:
- text: The application has written its file, and the rest of the file system is read-only.
  expect: >-
    <<workload>>.rolledOut && <<workload>>.containers[0].securityContext.readOnlyRootFilesystem
    && file('app=<<app>>', '<<directory>>/state', '<<ns>>').exists
  test:
  - run: kubectl -n <<ns>> exec deployment/<<app>> -- sh -c 'for path in / /bin /etc /home /lib /root /usr /var; do ! touch $path/trial || exit 1; done'
    say: A system directory that the application does not need is writable.
explanation: Volumes stay writable, so mount an `emptyDir` wherever the application writes.
solution: |
  kubectl patch deployment <<app>> -p '
  spec:
    template:
      spec:
        volumes: [{name: state, emptyDir: {}}]
        containers:
        - {name: main, securityContext: {readOnlyRootFilesystem: true}, volumeMounts: [{name: state, mountPath: <<directory>>}]}'
wrong:
- {why: Mounts only /tmp, edit: {<<directory>>: /tmp}}
- {why: Also makes /usr writable, edit: {"volumeMounts: [": "volumeMounts: [{name: state, mountPath: /usr, subPath: usr}, "}}
- why: Makes all of /var writable
  edit: {"mountPath: <<directory>>": "mountPath: /var"}
