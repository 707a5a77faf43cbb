import { useEffect, useState } from "react"
import type { ObjectEditAnswer } from "../../../../worker/protocol/object-edit.ts"
import { askObjectEdit } from "../../../cluster/engine/connection.ts"
import { world } from "../../../cluster/engine/world.ts"

const refreshMillis = 500

/** An object's manifest, which follows the cluster. Undefined until it has been read. */
export function useLiveManifest(
  target: string,
  at: readonly string[],
  changes: readonly string[],
): ObjectEditAnswer | undefined {
  const [live, setLive] = useState<ObjectEditAnswer>()
  useEffect(() => {
    let isOpen = true
    let timer: ReturnType<typeof setTimeout> | undefined
    let lastRead = ""
    const refresh = async (): Promise<void> => {
      const { booted, failed, branch, eventsHandled } = world.getState()
      const position = `${branch} ${eventsHandled}`
      if (booted && !failed && position !== lastRead) {
        const answer = await askObjectEdit({ wants: "manifest", target, at, changes })
        if (!isOpen) return
        if (answer) {
          lastRead = position
          setLive((shown) => (shown && shown.text === answer.text ? shown : answer))
        }
      }
      timer = setTimeout(() => void refresh(), refreshMillis)
    }
    void refresh()
    return () => {
      isOpen = false
      clearTimeout(timer)
    }
  }, [target, at, changes])
  return live
}
