import { createContext, use, type ComponentProps, type ComponentType, type ReactNode } from "react"
import { createPortal } from "react-dom"
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"

/** A place that a layout offers for content whose state lives elsewhere. */
interface Slot {
  readonly Place: ComponentType<ComponentProps<"div">>
  readonly Content: ComponentType<ContentProps>
}

interface ContentProps {
  /** In a layout without the place, the content renders where it stands, with these classes. */
  readonly fallbackClassName?: string
  /** Whether it is left out instead. */
  readonly needsPlace?: boolean
  readonly children: ReactNode
}

/** Inside this context, the content of every slot renders where it stands. */
export const RendersInPlace = createContext(false)

function createSlot(): Slot {
  const store = createStore<{ readonly place: HTMLElement | null }>()(() => ({ place: null }))
  const register = (place: HTMLElement | null): void => store.setState({ place })
  return {
    Place: (props) => <div ref={register} {...props} />,
    Content: function Content({ fallbackClassName, needsPlace, children }) {
      const { place } = useStore(store)
      const isInPlace = use(RendersInPlace)
      if (needsPlace && !place) return null
      return place && !isInPlace ? createPortal(children, place) : <div className={fallbackClassName}>{children}</div>
    },
  }
}

export const TitleSlot = createSlot()
export const ProgressSlot = createSlot()
export const ClassSlot = createSlot()
export const StripSlot = createSlot()
export const SideSlot = createSlot()
export const NoticesSlot = createSlot()
export const DiagramBarSlot = createSlot()
export const TerminalBarSlot = createSlot()
export const TaskStatusSlot = createSlot()
export const TaskActionsSlot = createSlot()
export const TaskMessageSlot = createSlot()
export const TaskEditorSlot = createSlot()
export const TrialSlot = createSlot()
