import { assert } from "../../core/base/assert.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { HostSpec } from "../../core/sim/types.ts"
import { addonImages, addonsFor } from "./addons/index.ts"
import { addonFiles, laterAddonFiles, revisedAddonFiles } from "./addons/installable.ts"
import { publishedFiles } from "./addons/published.ts"
import { addonRoles } from "./addons/rbac.ts"
import { cloudHost, hasCloud } from "./cloud.ts"
import { examples } from "../scenarios/examples.ts"
import { internetHosts } from "./internet.ts"
import type { Topology } from "./topology.ts"
import { offlinePath, publicRepositoriesPath } from "../../machine/terminal/downloads.ts"

/**
 * The initial data of one generation of clusters. Saved work names its profile, so the data of a released profile never
 * changes. The engine behaves alike in all of them: a capability is on because its host, add-on, file or flag is there.
 * See docs/reference/compatibility.md.
 */
export interface Profile {
  /** Hosts besides the nodes, the load balancer, the registry, the users and the laptop. They come after those. */
  readonly extraHosts: (topology: Topology) => readonly HostSpec[]
  /** The objects that kubeadm creates, given the API server's address and the Pod CIDR. */
  readonly addons: (endpoint: string, clusterCidr: string) => readonly JsonObject[]
  /** The images that every node has before it starts. */
  readonly addonImages: readonly string[]
  /** The example manifests in the laptop's home directory, by file name. */
  readonly examples: Readonly<Record<string, string>>
  /** Files on the laptop besides the kubeconfig and the examples, by path, given the API server's address. */
  readonly laptopFiles: (endpoint: string) => Readonly<Record<string, string>>
  /** Whether the laptop has a browser. */
  readonly browser?: true
  /** Whether the laptop's kubeconfig is the one that kubeadm writes, with a client certificate. Otherwise it has a token. */
  readonly adminCertificate?: true
  /** Whether kubelets have a serving certificate, and authenticate and authorize their clients. */
  readonly protectedKubelets?: true
  /** Whether machines have swap, kernel modules and kernel parameters, and the files that set them at boot. */
  readonly kernelSettings?: true
  /** Whether the API servers' load balancer has a shell and obeys /etc/haproxy/haproxy.cfg. */
  readonly haproxyConfig?: true
  /** Whether the laptop has the manifests of the add-ons that load on demand. */
  readonly optionalAddons?: true
  /** Whether the internet has a Git server. */
  readonly gitServer?: true
  /** Whether the demo server answers health checks on the threads that do its work, even if `THREADS` is not set. */
  readonly serverThreads?: true
  /** Whether users arrive at random, unless their traffic sets `arrivals`. */
  readonly randomArrivals?: true
  /** Whether lookups ask for AAAA records as well as A records. */
  readonly asksForAaaa?: true
  /** Whether stand-ins call the addresses that their containers are given. */
  readonly standInCalls?: true
  /** Whether all objects draw their generated names from one random stream: see `Setup.sharedStreams`. */
  readonly sharedStreams?: true
  /** Whether the etcd of several control planes starts with data: see `etcd/seeded.ts`. */
  readonly seededEtcd?: true
}

const without = (files: Profile["examples"], ...names: readonly string[]): Profile["examples"] =>
  Object.fromEntries(Object.entries(files).filter(([name]) => !names.includes(name)))

const examplesOfProfile3 = without(examples, "cinema.yaml")

const profile2: Profile = {
  extraHosts: (topology) => [...(hasCloud(topology) ? [cloudHost] : []), ...internetHosts(topology)],
  addons: (endpoint, clusterCidr) => [...addonRoles, ...addonsFor(endpoint, clusterCidr)],
  addonImages,
  examples: without(examplesOfProfile3, "shop.yaml", "shop-ingress.yaml"),
  laptopFiles: addonFiles,
}

/** Profile 2 on bare metal, with only the differences that its recordings depend on. */
const profile1: Profile = {
  ...profile2,
  // They address hosts by position, so an extra host would take the number of a node that was added later.
  extraHosts: () => [],
  // They contain no downloads.
  laptopFiles: (endpoint) => ({ ...profile2.laptopFiles(endpoint), [offlinePath]: "" }),
  // Their commands quote generated names.
  sharedStreams: true,
  seededEtcd: true,
}

const profile3: Profile = {
  ...profile2,
  examples: examplesOfProfile3,
  laptopFiles: laterAddonFiles,
  browser: true,
  adminCertificate: true,
  protectedKubelets: true,
  kernelSettings: true,
  haproxyConfig: true,
}

const profile4: Profile = {
  ...profile3,
  gitServer: true,
  optionalAddons: true,
  laptopFiles: (endpoint) => ({
    ...laterAddonFiles(endpoint),
    ...publishedFiles(endpoint),
    [publicRepositoriesPath]: "",
  }),
}

const profile5: Profile = {
  ...profile4,
  laptopFiles: (endpoint) => ({ ...profile4.laptopFiles(endpoint), ...revisedAddonFiles(endpoint) }),
}

const profile6: Profile = {
  ...profile5,
  serverThreads: true,
  randomArrivals: true,
  asksForAaaa: true,
}

const profile7: Profile = { ...profile6, examples, standInCalls: true }

/** A profile is kept for ever, so add one only for a change that would alter a released one. */
const profiles: readonly Profile[] = [profile1, profile2, profile3, profile4, profile5, profile6, profile7]

/** The profile that a topology names. */
export function profileOf({ profile }: Pick<Topology, "profile">): Profile {
  const found = profiles[profile - 1]
  assert(found, "there is no such cluster profile", profile)
  return found
}
