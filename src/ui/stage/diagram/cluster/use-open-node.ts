import { useEffect, useMemo, useState } from "react"
import { useOpenedCards } from "../../../view-state/opened-cards.ts"
import type * as openMachine from "../machine/open-machine.ts"
import { useScene } from "../scene.ts"
import type { ClusterFacts } from "./facts.ts"

/** The node whose card is open, once the engine has sent its machine and the code that draws it has loaded. */
export function useOpenNode(): ClusterFacts["openNode"] {
  const name = useOpenedCards(({ inside }) => inside)
  const detail = useScene(({ diagram }) => diagram.machines?.find((machine) => machine.name === name))
  const host = useScene(({ hosts }) => hosts.get(name ?? ""))
  const [code, setCode] = useState<typeof openMachine>()
  const isOpen = detail !== undefined
  useEffect(() => {
    if (isOpen) void import("../machine/open-machine.ts").then(setCode)
  }, [isOpen])
  return useMemo(
    () =>
      code && detail && host && !host.unobserved
        ? { name: host.name, blockOf: (sheet, width) => code.machineBlock(sheet, { ...detail, host }, width) }
        : undefined,
    [code, detail, host],
  )
}
