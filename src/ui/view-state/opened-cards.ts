// Which of the diagram's cards the user has opened, and which of the map's arrows they have chosen.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"

interface OpenedCards {
  /** The workloads and namespaces that were opened or closed, the latest last. */
  readonly toggled: ReadonlyMap<string, boolean>
  /** The one Pod or machine that is open. */
  readonly inside: string | undefined
  readonly chosenCall: string | undefined
}

export const openedCards = createStore<OpenedCards>()(() => ({
  toggled: new Map(),
  inside: undefined,
  chosenCall: undefined,
}))

export const useOpenedCards = <T>(select: (state: OpenedCards) => T): T => useStore(openedCards, select)

export const isPodKey = (id: string): boolean => id.startsWith("pods/")

export function setCardOpen(id: string, isOpen: boolean): void {
  if (isPodKey(id) || !id.includes("/")) return openedCards.setState({ inside: isOpen ? id : undefined })
  openedCards.setState(({ toggled, inside }) => ({
    toggled: new Map([...[...toggled].filter(([other]) => other !== id), [id, isOpen]]),
    // An open Pod would keep its workload open.
    inside: isOpen ? inside : undefined,
  }))
}

export const chooseCall = (chosenCall: string | undefined): void => openedCards.setState({ chosenCall })

export const forgetOpenedCards = (): void => openedCards.setState(openedCards.getInitialState())

/** Collapses the card that the user opened last. Returns whether there was one. */
export function collapseLastCard(): boolean {
  const { inside, toggled } = openedCards.getState()
  const id = inside ?? [...toggled].findLast(([, isOpen]) => isOpen)?.[0]
  if (id !== undefined) setCardOpen(id, false)
  return id !== undefined
}
