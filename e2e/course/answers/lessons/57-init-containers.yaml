- goal: filled
  wrong: |
    kubectl patch deployment offers -p 'spec: {template: {spec: {initContainers: [{name: download, image: "busybox:1.37", command: [sh, -c, "echo Downloaded at noon > /site/index.html"], volumeMounts: [{name: site, mountPath: /site}]}]}}}'
  says: does not download its page
