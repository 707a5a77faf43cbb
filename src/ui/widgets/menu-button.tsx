import { useState, type ComponentProps, type ComponentType } from "react"

/** The props that a menu receives from its button. */
export interface MenuProps {
  readonly button: HTMLElement
  readonly close: () => void
}

/** A button that opens a menu, which may be loaded on demand. */
export function MenuButton({
  menu: Menu,
  ...rest
}: ComponentProps<"button"> & { readonly menu: ComponentType<MenuProps> }) {
  const [button, setButton] = useState<HTMLElement | null>(null)
  const [open, setOpen] = useState(false)
  return (
    <>
      <button
        ref={setButton}
        type="button"
        aria-haspopup="menu"
        aria-expanded={open}
        data-state={open ? "open" : "closed"}
        onClick={() => setOpen(!open)}
        onKeyDown={(event) => {
          if (event.key !== "ArrowDown") return
          event.preventDefault()
          setOpen(true)
        }}
        {...rest}
      />
      {open && button && <Menu button={button} close={() => setOpen(false)} />}
    </>
  )
}
