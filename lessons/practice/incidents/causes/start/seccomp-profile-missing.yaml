title: The Pod names a seccomp profile that its node does not have
level: 2
stage: configure
symptoms: [release-stuck, site-down]
needs: [server]
variables:
  wrong: [server.json, profile/server.json, profiles/server-v2.json]
prepare: |
  for node in $(kubectl get nodes -o name | cut -d/ -f2); do
    echo '{"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [{"names": ["mount", "setns", "unshare"], "action": "SCMP_ACT_ERRNO"}]}' |
      ssh $node 'mkdir -p /var/lib/kubelet/seccomp/profiles && cat > /var/lib/kubelet/seccomp/profiles/server.json'
  done
release:
  pod: {securityContext: {seccompProfile: {type: Localhost, localhostProfile: <<wrong>>}}}
evidence:
- {run: kubectl get pods -n <<namespace>>, shows: CreateContainerError}
- {run: kubectl describe pods -n <<namespace>> -l app=<<name>> --show-events, shows: cannot load seccomp profile}
repair: |
  kubectl patch deployment/<<name>> -n <<namespace>> -p 'spec: {template: {spec: {securityContext: {seccompProfile: {localhostProfile: profiles/server.json}}}}}'
why: seccomp profile
hints:
- The runtime cannot create the containers of <<name>>. Read the Pods' events.
- Compare `localhostProfile` with the files below `/var/lib/kubelet/seccomp` on a node.
explanation: >-
  The release named the seccomp profile `<<wrong>>`, but the nodes have `profiles/server.json`. The API server and the scheduler
  know nothing of a node's files, so only the container runtime could notice.
lesson: hardening
docs: https://kubernetes.io/docs/tutorials/security/seccomp/
