// Replaces a profile's kindnet with the Pod network that a topology chooses.
import { nameOf } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Topology } from "../topology.ts"
import { flannel, flannelImageNames } from "./flannel.ts"
import { kindnetImage } from "./kindnet.ts"

const isKindnet = (object: JsonObject): boolean => nameOf(object) === "kindnet"

export const mayLackKindnet = ({ podNetwork, setup, profile }: Topology): boolean =>
  podNetwork === "flannel" || (setup === "manual" && profile >= 3)

export const withPodNetwork = (
  { podNetwork }: Topology,
  objects: readonly JsonObject[],
  clusterCidr: string,
): readonly JsonObject[] =>
  podNetwork === "flannel" ? [...objects.filter((object) => !isKindnet(object)), ...flannel(clusterCidr)] : objects

export const withPodNetworkImages = ({ podNetwork }: Topology, images: readonly string[]): readonly string[] =>
  podNetwork === "flannel" ? [...images.filter((image) => image !== kindnetImage), ...flannelImageNames] : images
