import autoscaling from "../../../../lessons/examples/autoscaling.yaml?raw"
import badImage from "../../../../lessons/examples/bad-image.yaml?raw"
import cinema from "../../../../lessons/examples/cinema.yaml?raw"
import configMapEnv from "../../../../lessons/examples/config-map-env.yaml?raw"
import configMapVolume from "../../../../lessons/examples/config-map-volume.yaml?raw"
import crashLoop from "../../../../lessons/examples/crash-loop.yaml?raw"
import daemonSet from "../../../../lessons/examples/daemon-set.yaml?raw"
import dependency from "../../../../lessons/examples/dependency.yaml?raw"
import initContainer from "../../../../lessons/examples/init-container.yaml?raw"
import ingressNginx from "../../../../lessons/examples/ingress-nginx.yaml?raw"
import ingress from "../../../../lessons/examples/ingress.yaml?raw"
import namespace from "../../../../lessons/examples/namespace.yaml?raw"
import nodeSelector from "../../../../lessons/examples/node-selector.yaml?raw"
import probes from "../../../../lessons/examples/probes.yaml?raw"
import secret from "../../../../lessons/examples/secret.yaml?raw"
import shopIngress from "../../../../lessons/examples/shop-ingress.yaml?raw"
import shop from "../../../../lessons/examples/shop.yaml?raw"
import sidecar from "../../../../lessons/examples/sidecar.yaml?raw"
import tolerations from "../../../../lessons/examples/tolerations.yaml?raw"
import topologySpread from "../../../../lessons/examples/topology-spread.yaml?raw"
import volume from "../../../../lessons/examples/volume.yaml?raw"
import web from "../../../../lessons/examples/web.yaml?raw"
import type { ExampleName } from "./example-names.ts"

/** The example manifests, by their names in the message catalogue. Loaded on demand. */
export const examples: Readonly<Record<ExampleName, string>> = {
  web,
  shop,
  "shop-ingress": shopIngress,
  "config-map-env": configMapEnv,
  "config-map-volume": configMapVolume,
  secret,
  volume,
  "init-container": initContainer,
  sidecar,
  probes,
  dependency,
  cinema,
  autoscaling,
  "ingress-nginx": ingressNginx,
  ingress,
  "daemon-set": daemonSet,
  tolerations,
  "node-selector": nodeSelector,
  "topology-spread": topologySpread,
  namespace,
  "bad-image": badImage,
  "crash-loop": crashLoop,
}
