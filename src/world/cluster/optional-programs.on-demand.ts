import { dashboard } from "../../kubernetes/addons/dashboard/dashboard.ts"
import { flanneld, isFlannelReady } from "../../kubernetes/addons/flannel/flanneld.ts"
import { clusterAutoscaler } from "../../kubernetes/autoscaler/autoscaler.ts"
import { haproxy } from "./haproxy.ts"
import { gatewayController, isGatewayControllerReady } from "../../kubernetes/addons/gateway/controller.ts"
import { ingressNginx } from "../../kubernetes/addons/ingress-nginx/ingress-nginx.ts"
import { configApi } from "../../machine/containers/programs/gateway/config.ts"
import { dockerDaemon } from "../../machine/containers/daemon/daemon.ts"
import { operator } from "../../kubernetes/operator/operator.ts"
import { autoscalerFlags, withFlags } from "./cloud-flags.ts"
import { addressPoolController } from "../../kubernetes/controllers/address-pools.ts"
import { certManagerProgram } from "../../kubernetes/controllers/cert-manager/cert-manager.ts"
import { asService } from "../../commands/node-shell/systemd/service.ts"
import type { Program } from "../../core/sim/types.ts"
import { component } from "./component.ts"
import { dashboardPort } from "../../kubernetes/addons/dashboard/port.ts"

/** The programs that a default cluster does not run. */
const programs = {
  "cert-manager": component(certManagerProgram),
  "cluster-autoscaler": withFlags(component(clusterAutoscaler), autoscalerFlags),
  dashboard: component(dashboard, { ports: [dashboardPort], paths: {}, servedPorts: [dashboardPort] }),
  "docker-daemon": dockerDaemon,
  flanneld: component(flanneld, { ports: [], paths: { "/healthz": () => true, "/readyz": isFlannelReady } }),
  "gateway-controller": component(gatewayController, {
    ports: [8081],
    paths: { "/healthz": () => true, "/readyz": isGatewayControllerReady },
    servedPorts: [configApi.port],
  }),
  haproxy: asService(haproxy),
  "ingress-nginx": ingressNginx,
  "metallb-controller": component(addressPoolController),
  operator: component(operator),
}

export type OptionalProgram = keyof typeof programs

export const loadOptionalProgram = (name: OptionalProgram): Program => programs[name]
