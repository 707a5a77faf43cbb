import type { ServedArgs, Server } from "../exchange.ts"
import { extend } from "./serve.ts"

export const metricsGroup = "metrics.k8s.io"

/**
 * Adds the metrics.k8s.io kinds to the server if they are enabled and the request is for that group or for `/apis`,
 * which lists all groups.
 */
export const withMetrics = (server: Server, { config, info: { path } }: ServedArgs): Server =>
  config.metrics && (path === "/apis" || path.startsWith(`/apis/${metricsGroup}`)) ? extend(server) : server
