import type { ClusterNews, ClusterOrder, Enveloped } from "../../protocol/embed.ts"
import type { FileRequest } from "../../protocol/embed-files.ts"
import type { SnapshotMessage } from "../../protocol/embed-snapshot.ts"
import { onNews } from "../state/announcements.ts"
import { readOrder } from "./orders.ts"

/** A page in a sandbox has no origin that could be named, and is known by its window alone. */
const nameless = "null"

type Heard = Pick<MessageEvent<unknown>, "source" | "origin" | "data">

/** What the page around asks; undefined where it is somebody else who speaks, or nothing that an embed knows. */
export const orderFrom = (
  { source, origin, data }: Heard,
  host: { readonly window: unknown; readonly origin: string },
): ClusterOrder | undefined => (source === host.window && origin === host.origin ? readOrder(data) : undefined)

/** Tells the page around this one, at `origin`, what there is to know, and obeys it. Nobody else is told or heard. */
export function converse(
  origin: string,
  obey: (order: ClusterOrder) => void,
  takeSnapshot: (reply: MessagePort) => void,
): void {
  onNews((news) =>
    parent.postMessage({ orrery: 1, ...news } satisfies Enveloped<ClusterNews>, origin === nameless ? "*" : origin),
  )
  addEventListener("message", (event) => {
    const order = orderFrom(event, { window: parent, origin })
    if (order) obey(order)
    const { type } = Object(event.data) as Partial<SnapshotMessage>
    const isFromHost = event.source === parent && event.origin === origin
    if (isFromHost && type === "snapshot/take" && event.ports[0]) takeSnapshot(event.ports[0])
  })
}

/** Sends a request to the element around this frame, and resolves to its reply. */
export function askElement<Reply>(origin: string, request: FileRequest | SnapshotMessage): Promise<Reply> {
  const { port1, port2 } = new MessageChannel()
  parent.postMessage({ orrery: 1, ...request }, origin === nameless ? "*" : origin, [port2])
  return new Promise((resolve) => {
    port1.addEventListener("message", ({ data }: MessageEvent<Reply>) => {
      port1.close()
      resolve(data)
    })
    port1.start()
  })
}
