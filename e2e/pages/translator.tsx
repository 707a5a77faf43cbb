// Each way in which React changes text. Every click changes them all.
import { useState, type ReactNode } from "react"
import { createRoot } from "react-dom/client"
import { tolerateTranslator } from "../../src/ui/platform/translator.ts"

function ChangingText(): ReactNode {
  const [count, setCount] = useState(0)
  const isOdd = count % 2 === 1
  return (
    <>
      <p>{`only ${count}`}</p>
      <p>has {count} Pods</p>
      <p>{!isOdd && "not "}ready</p>
      <p>{isOdd && <b>new </b>}Pod</p>
      <p>Pod{isOdd && " lost"}</p>
      <p>{isOdd ? <b>bold</b> : "plain"}</p>
      <p>
        run <code translate="no">sleep {count}</code>
      </p>
      <p>
        {count}
        <button type="button" onClick={() => setCount(count + 1)}>
          +
        </button>
      </p>
    </>
  )
}

tolerateTranslator()
createRoot(document.body).render(<ChangingText />)
