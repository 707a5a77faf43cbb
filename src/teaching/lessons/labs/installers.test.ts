import { expect, test } from "vitest"
import { assert } from "../../../core/base/assert.ts"
import { inStartingCluster } from "../check/attempts.ts"
import { readLab } from "./read-lab.ts"
import { takeLab } from "./take-lab.ts"

const index = JSON.stringify({
  details: { intro: { text: "intro.md", background: "setup.sh" } },
  backend: { imageid: "kubernetes-kubeadm-1node" },
})

/** Runs a script as a lab's set-up. `problems` has its failures, and the warnings from reading it. */
function setUp(script: string): { readonly output: string; readonly problems: readonly unknown[] } {
  const files = { "index.json": index, "intro.md": "Welcome.", "setup.sh": `set -euo pipefail\n${script}\n` }
  const lab = readLab(files)
  assert(!("problems" in lab), "the lab is valid")
  const log: string[] = []
  const pages = inStartingCluster(lab, (cluster) => takeLab(lab, files, cluster, (text) => void log.push(text)))
  assert(typeof pages !== "string", "the lab starts")
  const failures = pages.flatMap(({ failedSetup }) => failedSetup.map(({ report }) => report?.output))
  return { output: log.join("\n"), problems: [...failures, ...(lab.lab?.gaps ?? []).map(({ message }) => message)] }
}

test.each([
  [
    "Helm's script, saved first",
    `curl -fsSL -o get_helm.sh https://raw.githubusercontent.com/helm/helm/master/scripts/get-helm-3
chmod 700 get_helm.sh
./get_helm.sh --version v3.14.0
helm version`,
    "v4.2.0",
  ],
  [
    "Helm's archive",
    `wget -q https://get.helm.sh/helm-v3.14.0-linux-amd64.tar.gz
curl -sL https://get.helm.sh/helm-v3.14.0-linux-amd64.tar.gz.sha256sum | sha256sum -c
tar -zxvf helm-v3.14.0-linux-amd64.tar.gz
sudo mv linux-amd64/helm /usr/local/bin/helm
/usr/local/bin/helm version`,
    "v4.2.0",
  ],
  [
    "Helm's apt repository",
    `curl https://baltocdn.com/helm/signing.asc | gpg --dearmor | sudo tee /usr/share/keyrings/helm.gpg > /dev/null
curl https://baltocdn.com/helm/signing.asc | sudo apt-key add -
sudo apt-get install apt-transport-https --yes
echo "deb [arch=$(dpkg --print-architecture) signed-by=/usr/share/keyrings/helm.gpg] https://baltocdn.com/helm/stable/debian/ all main" | sudo tee /etc/apt/sources.list.d/helm-stable-debian.list
sudo apt-get update
sudo apt-get install helm`,
    "helm is already the newest version",
  ],
  [
    "kubectl's apt repository",
    `sudo mkdir -p -m 755 /etc/apt/keyrings
curl -fsSL https://pkgs.k8s.io/core:/stable:/v1.29/deb/Release.key | sudo gpg --dearmor -o /etc/apt/keyrings/kubernetes-apt-keyring.gpg
sudo chmod 644 /etc/apt/keyrings/kubernetes-apt-keyring.gpg
echo 'deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v1.29/deb/ /' | sudo tee /etc/apt/sources.list.d/kubernetes.list
sudo apt-get update -y
sudo DEBIAN_FRONTEND=noninteractive apt-get install -y kubectl jq etcd-client`,
    "kubectl is already the newest version",
  ],
  ["snap", "sudo snap install helm --classic\nsnap install yq\napt install -y yq", "yq is already the newest version"],
  [
    "kubectl with its checksum",
    `curl -LO "https://dl.k8s.io/release/$(curl -L -s https://dl.k8s.io/release/stable.txt)/bin/linux/amd64/kubectl"
curl -LO "https://dl.k8s.io/release/$(curl -L -s https://dl.k8s.io/release/stable.txt)/bin/linux/amd64/kubectl.sha256"
echo "$(cat kubectl.sha256)  kubectl" | sha256sum --check
sudo install -o root -g root -m 0755 kubectl /usr/local/bin/kubectl
kubectl get nodes`,
    "control-plane",
  ],
  [
    "kubectl, first in the PATH and over the system's",
    `mkdir -p ~/bin; export PATH=~/bin:$PATH
curl -sLo ~/bin/kubectl https://storage.googleapis.com/kubernetes-release/release/v1.28.4/bin/$(uname -s | tr A-Z a-z)/amd64/kubectl
chmod +x ~/bin/kubectl
cp ~/bin/kubectl /usr/bin/kubectl
kubectl create namespace a --dry-run=client -o yaml | kubectl apply -f -`,
    "namespace/a created",
  ],
  [
    "Kustomize's script and archive",
    `curl -s "https://raw.githubusercontent.com/kubernetes-sigs/kustomize/master/hack/install_kustomize.sh" | bash
mv kustomize /usr/local/bin/
curl -s https://raw.githubusercontent.com/kubernetes-sigs/kustomize/master/hack/install_kustomize.sh | bash -s -- 5.3.0 /tmp
curl -sL https://github.com/kubernetes-sigs/kustomize/releases/download/kustomize%2Fv5.3.0/kustomize_v5.3.0_linux_amd64.tar.gz | tar xz -C /usr/local/bin
/tmp/kustomize version`,
    "v5.8.1",
  ],
  [
    "the latest Argo CD",
    `VERSION=$(curl --silent "https://api.github.com/repos/argoproj/argo-cd/releases/latest" | grep '"tag_name"' | sed -E 's/.*"([^"]+)".*/\\1/')
curl -sSL -o argocd-linux-amd64 https://github.com/argoproj/argo-cd/releases/download/$VERSION/argocd-linux-amd64
sudo install -m 555 argocd-linux-amd64 /usr/local/bin/argocd
rm argocd-linux-amd64
argocd version --client`,
    "argocd: v",
  ],
  [
    "etcd's archive",
    `ETCD_VER=v3.5.9
curl -L https://github.com/etcd-io/etcd/releases/download/\${ETCD_VER}/etcd-\${ETCD_VER}-linux-amd64.tar.gz -o /tmp/etcd.tar.gz
mkdir -p /tmp/etcd && tar xzvf /tmp/etcd.tar.gz -C /tmp/etcd --strip-components=1
tar xf /tmp/etcd.tar.gz && mv etcd-\${ETCD_VER}-linux-amd64/etcd* /usr/local/bin/
/usr/local/bin/etcd --version | grep "etcd Version: 3"
/tmp/etcd/etcdctl version`,
    "etcdctl version: 3.6",
  ],
  [
    "jq and yq",
    `wget -O /usr/local/bin/jq https://github.com/stedolan/jq/releases/download/jq-1.6/jq-linux64 && chmod +x /usr/local/bin/jq
wget -qO /usr/bin/yq https://github.com/mikefarah/yq/releases/latest/download/yq_linux_amd64 && chmod a+x /usr/bin/yq
wget https://github.com/mikefarah/yq/releases/download/v4.44.1/yq_linux_amd64.tar.gz -O - | tar xz && mv yq_linux_amd64 /usr/bin/yq
echo 'a: 41' | yq -o json | /usr/local/bin/jq '.a + 1'`,
    "42",
  ],
  [
    "crictl, kind, k3d and Docker",
    `wget https://github.com/kubernetes-sigs/cri-tools/releases/download/v1.30.0/crictl-v1.30.0-linux-amd64.tar.gz
sudo tar zxvf crictl-v1.30.0-linux-amd64.tar.gz -C /usr/local/bin
[ $(uname -m) = x86_64 ] && curl -Lo ./kind https://kind.sigs.k8s.io/dl/v0.22.0/kind-linux-amd64
chmod +x ./kind
wget -q -O - https://raw.githubusercontent.com/k3d-io/k3d/main/install.sh | TAG=v5.0.0 bash
curl -fsSL https://get.docker.com | sh
./kind version`,
    "kind v",
  ],
])("a set-up can install %s", (_, script, expected) => {
  const { output, problems } = setUp(script)
  expect(problems).toEqual([])
  expect(output).toContain(expected)
})

test.each([
  "curl -fsSL https://github.com/derailed/k9s/releases/latest/download/k9s_Linux_amd64.tar.gz",
  "curl -fsSLO https://dl.k8s.io/release/v1.30.0/bin/linux/amd64/kubeadm",
  "curl -fsSL https://raw.githubusercontent.com/helm/helm/main/README.md",
  "snap install k9s",
])("what Orrery lacks still fails: %s", (script) => {
  expect(setUp(script).problems.join()).toContain("not simulated")
})
