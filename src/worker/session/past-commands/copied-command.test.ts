import { beforeAll, expect, test } from "vitest"
import { plus, seconds } from "../../../core/base/time.ts"
import type { ActorId } from "../../../core/sim/types.ts"
import { boot, type HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
import { terminalAt } from "../../../world/cluster/hosts.ts"
import { defaultTopology } from "../../../world/cluster/topology.ts"
import { CopiedCommand } from "./copied-command.ts"

let cluster: HeadlessCluster

const certificates = "/etc/kubernetes/pki/etcd"
const etcdctl = `kubectl exec -n kube-system etcd-control-plane -- etcdctl --cacert ${certificates}/ca.crt --cert ${certificates}/server.crt --key ${certificates}/server.key`
const proxy = "server { listen 81; access_log /tmp/access.log; location / { proxy_pass http://127.0.0.1:80; } }"

beforeAll(() => {
  cluster = boot({ ...defaultTopology, nodes: 1 })
  for (const line of [
    "kubectl run web --image=nginx:1.27 --port=80 --expose",
    "kubectl run counter --image=luksa/kubia --port=8080 --expose",
    "kubectl run cache --image=redis:7",
    "kubectl run db --image=postgres:16 --env=POSTGRES_PASSWORD=secret",
    "kubectl run busy --image=busybox:1.36 -- sh -c 'while true; do date | tee -a /tmp/now; sleep 1; done'",
    "kubectl run tools --image=bitnami/kubectl --command -- sleep 9999",
    "kubectl create clusterrolebinding tools --clusterrole=edit --serviceaccount=default:default",
    "echo 'kubectl exec web -- rm /etc/nginx/nginx.conf' > clean.sh",
    "docker run -d --name local -p 8080:80 nginx:1.27",
    "kubectl wait pods --all --for=condition=Ready --timeout=100s; sleep 10",
    `echo '${proxy}' | kubectl exec -i web -- sh -c 'cat > /etc/nginx/conf.d/proxy.conf; nginx -s reload'`,
    "kubectl run late --image=nginx:1.27",
  ])
    expect(cluster.command(line).problem, line).toBe("")
}, 60_000)

async function outcomeOf(line: string): Promise<string> {
  const { kernel, topology } = cluster
  const terminal = terminalAt(undefined, kernel.hosts, topology) as ActorId
  const options = { kernel, terminal, laterInputs: [], shell: undefined }
  const command = new CopiedCommand(options, { type: "terminal/line", run: "tried", line })
  await command.runTo(plus(kernel.now, seconds(30)), async () => {})
  if (command.hasWritten) return "writes"
  const outputs = command.takeOutputs()
  return outputs.some((output) => output.type === "terminal/end" && output.exit === 0)
    ? "reads"
    : JSON.stringify(outputs)
}

test.each([
  "kubectl exec cache -- redis-cli hset user name Ada",
  "kubectl exec cache -- redis-cli config set maxmemory 10mb",
  "echo 'create table t (a int);' | kubectl exec -i db -- psql -U postgres",
  "kubectl exec web -- sh -c 'echo hello > /proc/1/fd/1'",
  "kubectl cp clean.sh web:/tmp/clean.sh",
  "sh clean.sh",
  "kubectl wait pod late --for=condition=Ready; sh clean.sh",
  "kubectl logs busy -f --tail=0 | head -n 1; sh clean.sh",
  "kubectl exec busy -- sh -c 'tail -n 0 -f /tmp/now | head -n 1; rm /tmp/now'",
  "kubectl exec web -- chmod 600 /etc/nginx/nginx.conf",
  "kubectl exec web -- nginx -s reload",
  "kubectl exec web -- sh -c 'kill 1'",
  "kubectl exec busy -- pkill sleep",
  "kubectl exec busy -- sh -c 'sleep 100 > /dev/null 2>&1 &'",
  "kubectl exec tools -- kubectl create configmap a",
  `${etcdctl} put a b`,
  `${etcdctl} defrag`,
  "ssh node-1 service kubelet stop",
  "ssh node-1 systemctl restart containerd",
  "ssh node-1 systemctl daemon-reload",
  "ssh node-1 reboot",
  "ssh node-1 pkill -9 redis",
  "ssh node-1 iptables -A INPUT -p tcp --dport 99 -j DROP",
  "ssh node-1 ip route add 10.9.0.0/24 via 10.0.0.1",
  "ssh node-1 sysctl -w net.ipv4.ip_forward=0",
  "ssh node-1 crictl pull httpd:2.4",
  "ssh node-1 'crictl stop $(crictl ps -q --name web)'",
  "docker exec local touch /a",
  "docker stop local",
  "docker kill local",
])("%s writes", async (line) => expect(await outcomeOf(line)).toBe("writes"))

test.each([
  "kubectl exec cache -- redis-cli get set",
  "kubectl exec db -- psql -U postgres -c \"select 'delete'\"",
  "kubectl exec web -- sh -c 'cat /etc/hostname 2>/dev/null; ls /; df; env'",
  "kubectl exec web -- rm -f /tmp/absent",
  "kubectl exec web -- nginx -T",
  "kubectl exec web -- curl -fso /dev/null localhost:81",
  "kubectl exec web -- curl -s -d a=b web",
  "kubectl exec busy -- sh -c 'wget -qO- web; sleep 3; cat /tmp/now; ps; kill -0 1'",
  "kubectl exec busy -- sh -c 'sleep 9 & kill $!; timeout 1 sleep 2; true'",
  "kubectl exec tools -- kubectl get pods",
  "kubectl logs busy -f --tail=0 | head -n 3",
  "kubectl wait pod late --for=condition=Ready; sleep 15",
  `${etcdctl} get /registry/pods --prefix --keys-only`,
  `${etcdctl} endpoint health; ${etcdctl} alarm list; ${etcdctl} member list`,
  "ssh node-1 'mount; iptables -S; ip route; sysctl -a; systemctl status kubelet'",
  "ssh node-1 'crictl exec $(crictl ps -q --name web) ls'",
  "docker ps; docker logs local; docker exec local ls; curl -s localhost:8080",
  "ssh node-1 'timeout 3 journalctl -fu kubelet; test $? = 124'",
  "kubectl drain node-1 --dry-run=server --force --ignore-daemonsets --delete-emptydir-data",
  "kubectl exec busy -- wget -qO- counter:8080",
])("%s only reads", async (line) => expect(await outcomeOf(line)).toBe("reads"))
