// The tools that a lab's machines already have, and the places from which labs install them.
import { formatRelease, simulatedRelease } from "../../../core/base/release.ts"

export interface Tool {
  /** The programs of a release. The first names the tool. */
  readonly programs: readonly [string, ...string[]]
  /** The answer to a request for the latest release. */
  readonly version: string
  /** Its repositories on GitHub. */
  readonly repositories: readonly string[]
  /** How its other URLs begin, without the scheme. */
  readonly sites?: readonly string[]
  /** The names of its installation scripts. */
  readonly installer?: RegExp
  /** Whether that script leaves the program in the current directory, or in the one that its last argument names. */
  readonly installsHere?: true
  /** The path of a program in an archive, if it is not at the top. `stem` is the archive's name without its suffix. */
  readonly pathInArchive?: (program: string, stem: string) => string
  /** Its names for apt and snap, besides those of its programs. */
  readonly packages?: readonly string[]
}

const kubernetesVersion = formatRelease(simulatedRelease)

// kubeadm and the kubelet are left out. A lab downloads those to change their version, which a stand-in would not do.
const tools: readonly Tool[] = [
  {
    programs: ["kubectl"],
    version: kubernetesVersion,
    repositories: [],
    sites: ["dl.k8s.io/", "cdn.dl.k8s.io/", "storage.googleapis.com/kubernetes-release/", "pkgs.k8s.io/"],
  },
  {
    programs: ["helm"],
    version: "v4.2.0",
    repositories: ["helm/helm", "kubernetes/helm"],
    sites: ["get.helm.sh/", "git.io/get_helm.sh", "baltocdn.com/helm/", "packages.buildkite.com/helm-linux/"],
    installer: /^get([-_]helm(-\d|\.sh))?$/,
    pathInArchive: (program, stem) => `${stem.split("-").slice(-2).join("-")}/${program}`,
  },
  {
    programs: ["kustomize"],
    version: "kustomize/v5.8.1",
    repositories: ["kubernetes-sigs/kustomize"],
    installer: /^install_kustomize\.sh$/,
    installsHere: true,
  },
  { programs: ["argocd"], version: "v3.2.0", repositories: ["argoproj/argo-cd"] },
  {
    programs: ["etcd", "etcdctl", "etcdutl"],
    version: "v3.6.8",
    repositories: ["etcd-io/etcd", "coreos/etcd"],
    sites: ["storage.googleapis.com/etcd/"],
    pathInArchive: (program, stem) => `${stem}/${program}`,
    packages: ["etcd-client"],
  },
  { programs: ["crictl"], version: "v1.36.0", repositories: ["kubernetes-sigs/cri-tools"], packages: ["cri-tools"] },
  { programs: ["jq"], version: "jq-1.7.1", repositories: ["jqlang/jq", "stedolan/jq"] },
  { programs: ["yq"], version: "v4.45.1", repositories: ["mikefarah/yq"], pathInArchive: (_, stem) => `./${stem}` },
  { programs: ["kind"], version: "v0.31.0", repositories: ["kubernetes-sigs/kind"], sites: ["kind.sigs.k8s.io/dl/"] },
  { programs: ["k3d"], version: "v5.8.3", repositories: ["k3d-io/k3d", "rancher/k3d"], installer: /^install\.sh$/ },
  {
    programs: ["minikube"],
    version: "v1.38.0",
    repositories: ["kubernetes/minikube"],
    sites: ["storage.googleapis.com/minikube/"],
  },
  { programs: ["podman"], version: "v5.0.0", repositories: [] },
  {
    programs: ["docker"],
    version: "v28.0.0",
    repositories: [],
    sites: ["get.docker.com/"],
    installer: /^$/,
    packages: ["docker.io"],
  },
]

/** The tool that is published at a URL, which may end early. */
export function toolAt(url: string): Tool | undefined {
  const place = `${url.replace(/^\w+:\/\/|[?#].*/g, "")}/`
  const onGitHub = place.replace(/^(raw\.githubusercontent\.com|github\.com|api\.github\.com\/repos)\//, "github:")
  return tools.find(
    ({ repositories, sites = [] }) =>
      repositories.some((repository) => onGitHub.startsWith(`github:${repository}/`)) ||
      sites.some((site) => place.startsWith(site)),
  )
}

/** Whether a package of apt or snap has one of the tools. */
export const isToolPackage = (name: string): boolean =>
  tools.some(({ programs, packages = [] }) => programs.includes(name) || packages.includes(name))
