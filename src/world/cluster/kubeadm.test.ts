import { expect, it } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { seconds } from "../../core/base/time.ts"
import { runCase } from "../../dev/testing/case-runner.ts"
import { boot } from "./headless-cluster.ts"
import { readTopology, type Topology } from "./topology.ts"

function topologyOf(fields: JsonObject): Topology {
  const topology = readTopology({ nodes: 1, ...fields })
  if ("error" in topology) throw new Error(topology.error)
  return topology
}

const token = "--token abcdef.0123456789abcdef"
const join = (address: string): string =>
  `kubeadm join ${address}:6443 ${token} --discovery-token-unsafe-skip-ca-verification`

it("builds a highly available cluster, which survives the reset of its first node @slow", () => {
  const key = `--certificate-key ${"ab".repeat(32)}`
  const session = String.raw`
$ kubectl get nodes
expect localhost:8080 was refused
control-plane-1$ kubeadm init --control-plane-endpoint 10.0.0.5 --upload-certs --pod-network-cidr 10.244.0.0/16 ${token} ${key}
expect initialized successfully[^]*--control-plane --certificate-key abab
control-plane-1$ ls -l /etc/kubernetes/pki/ca.key
expect ^-rw-------
control-plane-2$ ${join("10.0.0.5")} --control-plane
expect The certificates that must be shared[^]*exit 1
control-plane-2$ ${join("10.0.0.5")} --control-plane --certificate-key ${"cd".repeat(32)}
expect cipher: message authentication failed
control-plane-2$ ${join("10.0.0.5")} --control-plane ${key}
expect A new etcd member was added[^]*exit 0
control-plane-3$ ${join("10.0.0.5")} --control-plane ${key}
expect exit 0
node-1$ ${join("10.0.0.5").replace(/--token (\S+)/, "--discovery-token $1 --tls-bootstrap-token $1")}
expect This node has joined
$ scp control-plane-2:/etc/kubernetes/admin.conf .kube/config; kubectl get nodes
expect control-plane-3 +NotReady +control-plane[^]*node-1 +NotReady +<none>
$ kubectl apply -f /opt/addons/kindnet.yaml && kubectl wait nodes --all --for=condition=Ready --timeout=60s
expect exit 0
control-plane-1$ kubeadm reset
type y
reject Failed
expect exit 0
run 10s
$ kubectl create configmap still-writable
expect created
control-plane-2$ cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key member list
expect control-plane-3
reject control-plane-1
`
  expect(runCase(session, topologyOf({ setup: "manual", controlPlanes: 3 }))).toEqual([])
})

it("refuses a join until the machine, the CA hash, the token and the approval are right @medium", () => {
  const session = String.raw`
node-1$ ${join("10.0.0.10")}
expect ERROR FileAvailable--etc-kubernetes-kubelet.conf[^]*ERROR Port-10250
node-1$ kubeadm reset -f --cleanup-tmp-dir && ${join("10.0.0.10")}
expect a Node with name "node-1" and status "Ready" already exists
node-1$ kubeadm join 10.0.0.10:6443 ${token} --discovery-token-ca-cert-hash sha256:${"0".repeat(64)}
expect none of the public keys "sha256:\w{64}" are pinned
node-1$ ${join("10.0.0.10").replace("0123", "9999")}
expect failed to verify JWS signature
$ kubectl delete node node-1 && kubectl delete clusterrolebinding kubeadm:node-autoapprove-bootstrap
node-1$ ${join("10.0.0.10")} > join.log &
run 15s
$ kubectl get csr,nodes
expect system:bootstrap:abcdef +<none> +Pending
reject node-1
$ kubectl certificate approve $(kubectl get csr -o name) && sleep 15 && kubectl get nodes
expect node-1 +Ready
control-plane$ kubeadm token create second.0123456789abcdef --ttl 5s && KUBECONFIG=none kubectl -s https://10.0.0.10:6443 --insecure-skip-tls-verify --token second.0123456789abcdef auth whoami
expect system:bootstrap:second[^]*system:bootstrappers:kubeadm:default-node-token
run 6s
control-plane$ kubeadm token list; kubectl -n kube-public get configmap cluster-info -o yaml
expect jws-kubeconfig-abcdef
reject second
`
  expect(runCase(session, topologyOf({ provider: "bare-metal" }))).toEqual([])
})

it("builds a cluster from configuration files, with a named endpoint and its own Service range @medium", () => {
  const name = "echo 10.0.0.10 api.example >> /etc/hosts"
  const session = String.raw`
control-plane$ ${name}; cat > config.yaml <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
bootstrapTokens: [{token: abcdef.0123456789abcdef}]
nodeRegistration: {taints: [], kubeletExtraArgs: [{name: node-labels, value: rack=1}]}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
controlPlaneEndpoint: api.example
networking: {podSubnet: 10.244.0.0/16, serviceSubnet: 10.200.0.0/16}
apiServer:
  extraEnvs: [{name: GOGC, value: "50"}]
  extraVolumes: [{name: audit, hostPath: /var/log/audit, mountPath: /audit, pathType: DirectoryOrCreate}]
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
maxPods: 42
END
control-plane$ kubeadm init --config config.yaml ${token}
expect can not mix '--config' with arguments \[token\]
control-plane$ kubeadm config validate --config config.yaml; sed s/kind:/knd:/ config.yaml > bad.yaml; kubeadm config validate --config bad.yaml
expect ^ok\nerror: invalid configuration
control-plane$ kubeadm init --apiserver-bind-port 6443 --image-repository mirror.example
expect --image-repository other than registry.k8s.io is not simulated
control-plane$ kubeadm init --config config.yaml --skip-token-print && kubeadm certs renew apiserver --config config.yaml
expect --token <value withheld>
reject abcdef\.0123
expect Note: the laptop[^]*kubeadm join api.example:6443[^]*Kubernetes API renewed
control-plane$ cat /etc/kubernetes/manifests/kube-apiserver.yaml
expect name: GOGC[^]*mountPath: /audit[^]*path: /var/log/audit
$ ${name}; scp control-plane:/etc/kubernetes/admin.conf .kube/config; kubectl apply -f /opt/addons/kindnet.yaml
$ kubectl -n kube-public get configmap cluster-info -o jsonpath={.data.kubeconfig} | ssh node-1 'cat > cluster.conf'
node-1$ ${name}; kubeadm join --discovery-file cluster.conf
expect could not find authentication credentials
node-1$ cat > join.yaml <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery: {file: {kubeConfigPath: cluster.conf}, tlsBootstrapToken: abcdef.0123456789abcdef}
nodeRegistration: {taints: [{key: gpu, value: "yes", effect: NoSchedule}]}
END
node-1$ kubeadm join phase preflight --config join.yaml && kubeadm join --config join.yaml --skip-phases preflight
expect This node has joined
run 40s
$ kubectl get nodes -o custom-columns=:.metadata.name,:.metadata.labels.rack,:.status.capacity.pods,:.spec.taints[*].key
expect control-plane +1 +42 +<none>\nnode-1 +<none> +42 +gpu$
$ kubectl run client --image curlimages/curl --restart Never -i --rm -- curl -skv https://kubernetes/livez
expect 10\.200\.0\.1[^]*^ok
`
  expect(runCase(session, topologyOf({ setup: "manual" }))).toEqual([])
})

it("enforces the skew policy, and upgrades the add-ons with the last control plane node @slow", () => {
  const install = (minor: number): string =>
    `sed -i 's/v1.3./v1.${minor}/' /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y --allow-change-held-packages kubeadm`
  const session = String.raw`
control-plane-1$ kubeadm upgrade apply v1.36.3 -y
expect can upgrade only 1 minor version at a time[^]*higher than the kubeadm minor release \(36 > 34\)
control-plane-1$ apt-get install -y kubeadm=1.35.7-1.1
expect Version '1.35.7-1.1' for 'kubeadm' was not found
control-plane-1$ ${install(35)} && kubeadm upgrade apply v1.35.7
type n
expect won't proceed
control-plane-1$ apt-get install -y kubelet
expect Held packages were changed[^]*exit 100
control-plane-1$ kubeadm upgrade apply v1.35.7 -y
expect control plane instances \[control-plane-2\] have not been upgraded[^]*SUCCESS
control-plane-2$ ${install(35)} && kubeadm upgrade node --skip-phases addon/coredns
expect Applied essential addon: kube-proxy
reject CoreDNS
run 20s
$ kubectl version; kubectl get nodes
expect Server Version: v1.35.7
expect every version behaves like 1.36
reject Ready .* v1.35
`
  expect(runCase(session, topologyOf({ version: "1.34", controlPlanes: 2, etcd: 1 }))).toEqual([])
})

it("upgrades from 1.36 to 1.37 and on to 1.38, as kubernetes.io's guide does @slow", () => {
  const install = (version: string, ...names: readonly string[]): string =>
    `sudo apt-mark unhold ${names.join(" ")} && sudo apt-get update && sudo apt-get install -y ${names.map((name) => `${name}='${version}-*'`).join(" ")} && sudo apt-mark hold ${names.join(" ")}`
  const selectRepository = (minor: number): string =>
    `sudo sed -i 's/v1.3./v1.${minor}/' /etc/apt/sources.list.d/kubernetes.list && sudo apt update`
  const upgradeKubelet = (node: string, version: string): string => String.raw`
$ kubectl drain ${node} --ignore-daemonsets
${node}$ ${install(version, "kubelet", "kubectl")} && sudo systemctl daemon-reload && sudo systemctl restart kubelet
$ kubectl uncordon ${node}
run 20s`
  const upgrade = (minor: number, version: string): string => String.raw`
control-plane$ ${selectRepository(minor)} && sudo apt-cache madison kubeadm
expect kubeadm \| ${version}-1.1 \| https://pkgs.k8s.io/core:/stable:/v1.${minor}/deb
control-plane$ ${install(version, "kubeadm")} && sudo kubeadm upgrade plan
expect kube-apiserver +control-plane +v1.${minor - 1}.\d+ +v1.${minor}.[^]*kubeadm upgrade apply v1.${minor}.
control-plane$ sudo kubeadm upgrade apply v${version} -y
expect SUCCESS[^]*every version behaves like 1.36${upgradeKubelet("control-plane", version)}
node-1$ ${selectRepository(minor)} && ${install(version, "kubeadm")} && sudo kubeadm upgrade node
expect successfully upgraded${upgradeKubelet("node-1", version)}
$ kubectl get nodes; kubectl version
expect control-plane +Ready .* v${version}\nnode-1 +Ready .* v${version}[^]*Server Version: v${version}
$ kubectl get pods -n kube-system -o custom-columns=:.spec.containers[0].image,:.status.containerStatuses[0].ready
expect kube-apiserver:v${version} +true[^]*kube-controller-manager:v${version} +true[^]*kube-proxy:v${version} +true[^]*kube-scheduler:v${version} +true
reject false|kube-[\w-]+:v1.${minor - 1}`
  const session = String.raw`
control-plane$ kubeadm upgrade apply v1.38.0 -y
expect can upgrade only 1 minor version at a time${upgrade(37, "1.37.2")}${upgrade(38, "1.38.0")}
`
  expect(runCase(session, topologyOf({ nodes: 1 }))).toEqual([])
})

it.each(["1.37", "1.38"])("builds a cluster of %s, and says that it behaves like 1.36 @medium", (version) => {
  const session = String.raw`
control-plane$ kubeadm init --kubernetes-version stable --pod-network-cidr=10.244.0.0/16
expect Using Kubernetes version: v${version}[^]*every version behaves like 1.36[^]*initialized successfully
$ scp control-plane:/etc/kubernetes/admin.conf .kube/config; kubectl apply -f /opt/addons/kindnet.yaml
$ ssh node-1 "$(ssh control-plane kubeadm token create --print-join-command)"
expect This node has joined
run 40s
$ kubectl get nodes
expect control-plane +Ready .* v${version}.*\nnode-1 +Ready .* v${version}
`
  expect(runCase(session, topologyOf({ setup: "manual", nodes: 1, version }))).toEqual([])
})

it("rotates a kubelet's client certificate before it expires, and leaves its kubeconfig alone @slow", () => {
  const cluster = boot(topologyOf({ nodes: 1 }))
  const edit = "sed -i 's/- --leader-elect=true/- --cluster-signing-duration=10m/'"
  cluster.command(`${edit} /etc/kubernetes/manifests/kube-controller-manager.yaml`, { host: "control-plane" })
  cluster.sendToHost("node-1", { type: "host/reimage" })
  cluster.run(seconds(120))
  cluster.command("echo '# edited' >> /etc/kubernetes/kubelet.conf", { host: "node-1" })
  cluster.run(seconds(780))
  expect(cluster.command("cat /etc/kubernetes/kubelet.conf", { host: "node-1" }).output).toContain("# edited")
  expect(cluster.command("kubectl get csr").output).toMatch(/system:node:node-1 +<none> +Approved,Issued/)
  expect(cluster.evaluate("node('node-1').ready")).toMatchObject({ value: "True" })
  const journal = cluster.command("systemctl restart kubelet; sleep 5; journalctl -u kubelet", {
    host: "node-1",
  }).output
  expect(journal).toMatch(/Certificate rotation detected[^]*Kubelet version/)
  expect(journal).not.toContain("expired")
})

it("configures a re-imaged worker from the configuration stored in the cluster @medium", () => {
  const cluster = boot(topologyOf({}))
  const edit = "sed 's/rotateCertificates: true/maxPods: 42/'"
  expect(cluster.enter(`kubectl -n kube-system get cm kubelet-config -o yaml | ${edit} | kubectl replace -f -`)).toBe(
    "",
  )
  cluster.sendToHost("node-1", { type: "host/reimage" })
  cluster.run(seconds(100))
  expect(cluster.command("kubectl get csr").output).toMatch(/system:bootstrap:abcdef +<none> +Approved,Issued/)
  expect(cluster.evaluate("[node('node-1').ready, get('Node', 'node-1').status.capacity.pods]")).toMatchObject({
    value: ["True", "42"],
  })
})

it("restores the Service of CoreDNS and the configuration of kube-proxy in the add-on phases @medium", () => {
  const cluster = boot(topologyOf({}))
  cluster.command("kubectl -n kube-system set selector service kube-dns k8s-app=other")
  cluster.command("kubectl -n kube-system patch configmap kube-proxy -p 'data: {config.conf: edited}'")
  cluster.command("kubeadm init phase addon all --pod-network-cidr 10.244.0.0/16", { host: "control-plane" })
  const read = (object: string): string => cluster.command(`kubectl -n kube-system get ${object}`).output
  expect(read("service kube-dns -o wide")).toMatch(/10\.96\.0\.10 .*k8s-app=kube-dns/)
  expect(read("configmap kube-proxy -o yaml")).toContain("kind: KubeProxyConfiguration")
})
