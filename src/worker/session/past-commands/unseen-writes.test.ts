import { expect, test } from "vitest"
import { hasUnseenWrite } from "./unseen-writes.ts"

test.each([
  "sudo service kubelet stop",
  "ssh node-1 'sudo systemctl restart containerd'",
  "crictl stopp 1a2b",
  "crictl pull nginx",
  "kubectl exec web -- sh -c 'echo hi > /tmp/x'",
  "kubectl exec -it web -- rm /tmp/ready",
  "docker exec web touch /a",
  "kubectl exec db -- redis-cli set a b",
  "pgrep nginx | xargs kill",
  "ETCDCTL_API=3 etcdctl put a b",
])("%s writes", (line) => expect(hasUnseenWrite(line, false)).toBe(true))

test.each([
  "kubectl get pods | awk '$4 > 0'",
  "kubectl get pods -o json | jq '.items[] | select(.restarts > 0)'",
  "kubectl describe pods | grep -iE 'oom|kill'",
  'kubectl logs web | grep -i "shutdown"',
  "ssh node-1 mount",
  "kubectl apply view-last-applied deployment/web",
  "kubectl exec web -- sh -c 'ls /data 2>/dev/null; cat /a 2>&1'",
  "kubectl exec web -- awk '$1 > 0' /proc/loadavg",
  "kubectl exec db -- redis-cli get a",
])("%s only reads", (line) => expect(hasUnseenWrite(line, false)).toBe(false))
