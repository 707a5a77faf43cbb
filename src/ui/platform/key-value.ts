// idb-keyval, with stores that are safe in the back/forward cache. WebKit freezes a page there together with its
// IndexedDB locks, and the next page would wait for them for ever: https://github.com/jakearchibald/idb-keyval/issues/180
import type { UseStore } from "idb-keyval"

// These make all their requests at once, as `createStore` requires. `update` does not.
export { clear, del, delMany, entries, get, keys, set, setMany, values, type UseStore } from "idb-keyval"

/** A database with one object store, which is opened on first use. */
export function createStore(databaseName: string, storeName: string): UseStore {
  let connection: Promise<IDBDatabase> | undefined
  const forget = (): void => (connection = undefined)
  return async (mode, makeRequests) => {
    if (!connection) {
      connection = connect(databaseName, storeName)
      connection.then((database) => database.addEventListener("close", forget), forget)
    }
    const transaction = (await connection).transaction(storeName, mode)
    const result = makeRequests(transaction.objectStore(storeName))
    // An automatic commit waits until the page has handled every result, which a frozen page never does.
    transaction.commit()
    return result
  }
}

/** Opens or creates a database. If the user leaves the page meanwhile, starts again when they come back. */
function connect(databaseName: string, storeName: string): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(databaseName)
    const interrupt = (): void => {
      release(request)
      // WebKit does not always end a request that it has frozen, so nothing waits for this one.
      request.onsuccess = request.onerror = () => release(request)
      addEventListener("pageshow", () => resolve(connect(databaseName, storeName)), { once: true })
    }
    addEventListener("pagehide", interrupt, { once: true })
    request.onupgradeneeded = () => request.result.createObjectStore(storeName)
    request.onsuccess = request.onerror = () => {
      removeEventListener("pagehide", interrupt)
      if (request.error) reject(request.error)
      else resolve(request.result)
    }
  })
}

/** A new database stays locked until its page has handled `success`, or has closed the connection. */
function release(request: IDBOpenDBRequest): void {
  // WebKit itself cancels a request whose answer reaches a frozen page.
  if (request.readyState === "pending" || request.error) return
  const database = request.result
  request.onupgradeneeded = null
  try {
    request.transaction?.abort()
  } catch {
    // It has already begun to commit.
  }
  database.close()
}
