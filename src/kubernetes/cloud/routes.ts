import { removeRoute, setRoute } from "../../machine/net/host-network.ts"
import type { Context } from "../../core/sim/types.ts"
import { methodNotAllowed, success, type CloudService } from "./api.ts"
import { findInstance, instanceNotFound } from "./instances.ts"
import { listRecords, readRecord, removeRecord, writeRecord } from "./records.ts"

/** The cloud's router forwards packets for a Pod CIDR to this instance. The route has the instance's name. */
export type CloudRoute = {
  readonly instance: string
  readonly cidr: string
  readonly address: string
}

const collection = "routes"

const install = (context: Context, { cidr, address }: CloudRoute): void =>
  setRoute(context, { to: cidr, via: address, device: "eth0" })

/** Loads the routing table from the records, after a boot. */
export function installRoutes(context: Context): void {
  for (const route of listRecords<CloudRoute>(context.disk, collection)) install(context, route)
}

function remove(context: Context, name: string): void {
  const route = readRecord<CloudRoute>(context.disk, collection, name)
  if (route) removeRoute(context, route.cidr)
  removeRecord(context.disk, collection, name)
}

export const routes: CloudService = {
  collection,
  handle(request, context) {
    const { method, name, body } = request
    if (method === "GET") return success({ items: listRecords(context.disk, collection) })
    if (method === "DELETE") {
      remove(context, name)
      return success({})
    }
    if (method !== "PUT") return methodNotAllowed(request)
    const instance = findInstance(context, name)
    if (!instance) return instanceNotFound(name)
    const route: CloudRoute = {
      instance: name,
      cidr: (body as { readonly cidr: string }).cidr,
      address: instance.address,
    }
    writeRecord(context.disk, collection, name, route)
    install(context, route)
    return success(route)
  },
}
