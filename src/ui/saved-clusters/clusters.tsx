import { readText } from "../../base/decode-text.ts"
import { useWorld } from "../engine/world.ts"
import { lazyComponent } from "../lazy.tsx"
import { useText } from "../text.ts"
import { barButton, BarMenu } from "../widgets/bar-button.tsx"
import { fileField } from "./choose-file.ts"
import { openText, share } from "./autosave.ts"

const ClustersMenu = lazyComponent(async () => (await import("./clusters-menu.tsx")).ClustersMenu)

/** The button that shares the current state. */
export function ShareButton() {
  const t = useText()
  const ready = useWorld(({ booted }) => booted !== undefined)
  return (
    <button
      type="button"
      disabled={!ready}
      className={barButton}
      title={t("share>title")}
      onClick={share}
      data-testid="share-open"
    >
      {t("share>open")}
    </button>
  )
}

/** The menu of saved clusters, and the input for opening a file. */
export function Clusters() {
  const t = useText()
  return (
    <>
      <BarMenu menu={ClustersMenu} data-testid="clusters">
        {t("share>clusters")}
      </BarMenu>
      <input
        id={fileField}
        type="file"
        accept="application/json,.json"
        aria-label={t("share>file")}
        hidden
        data-testid="file"
        onChange={(event) => {
          const [chosen] = event.currentTarget.files ?? []
          event.currentTarget.value = ""
          if (chosen) void readText(chosen).then(openText)
        }}
      />
    </>
  )
}
