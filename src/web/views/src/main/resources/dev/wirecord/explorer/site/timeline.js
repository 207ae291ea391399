// Filters the list of exchanges, and explains an exchange when it is opened. Without JavaScript, all rows are shown.
(function () {
  "use strict";

  const list = document.getElementById("exchanges");
  const groups = Array.from(list.children);
  const rows = groups.flatMap((group) => Array.from(group.children));
  const form = document.getElementById("filters");
  const left = document.getElementById("left");
  const wrong = document.getElementById("wrong");
  const unavailable = document.getElementById("unavailable");
  const [api, client, error, words] = ["api", "client", "error", "words"].map((id) => document.getElementById(id));
  // The filters for brokers, topics and groups, whose values are the keys in a row's data-keys.
  const keyed = Array.from(form.querySelectorAll(".keyed"));

  const controls = [api, client, ...keyed, error, words];

  let reachable = rows[0];

  /** Returns the values that filters match; they are read from the row on first use. */
  function facts(row) {
    if (!row.facts) {
      const text = (selector) => {
        const column = row.querySelector(selector);
        return column ? column.textContent.trim() : "";
      };
      row.facts = {
        api: text(".api b"),
        client: text(".client i"),
        keys: (row.dataset.keys || "").split(" "),
        connection: text(".lane"),
        errors: Array.from(row.querySelectorAll(".errors b"), (name) => name.textContent),
        text: row.firstElementChild.textContent.toLowerCase(),
      };
    }
    return row.facts;
  }

  function hasChosenError(row, errors) {
    switch (error.value) {
      case "": return true;
      case "any": return row.classList.contains("is-failure");
      case "none": return row.classList.contains("unanswered");
      case "undecoded": return row.classList.contains("undecoded");
      default: return errors.includes(error.value);
    }
  }

  /** Shows the rows that match all filters, and their count. */
  function filter() {
    const typed = words.value.toLowerCase().split(/\s+/).filter(Boolean);
    const isFiltered = typed.length > 0 || [api, client, error, ...keyed].some((choice) => choice.value !== "");
    let count = 0;
    const shownIn = new Map(groups.map((group) => [group, 0]));
    for (const row of rows) {
      const has = isFiltered && facts(row);
      const isShown = !isFiltered
        || (!api.value || api.value === has.api)
        && (!client.value || client.value === has.client || client.value === has.connection)
        && keyed.every((choice) => !choice.value || has.keys.includes(choice.value))
        && hasChosenError(row, has.errors)
        && typed.every((word) => has.text.includes(word));
      if (row.hidden === isShown) {
        row.hidden = !isShown;
      }
      if (isShown) {
        count++;
        shownIn.set(row.parentElement, shownIn.get(row.parentElement) + 1);
      }
    }
    // Sets the height of groups that are out of view.
    shownIn.forEach((shown, group) => {
      group.hidden = shown === 0;
      group.style.setProperty("--rows", shown);
    });
    const all = rows.length.toLocaleString("en");
    left.textContent = isFiltered ? count.toLocaleString("en") + " of " + all : all + (rows.length === 1 ? " request" : " requests");
    if (wrong) {
      wrong.setAttribute("aria-pressed", error.value === "any");
    }
    const first = rows.find((row) => !row.hidden);
    if (first && reachable.hidden) {
      reach(first);
    }
  }

  /** Makes a row the list's only tab stop; arrow keys reach the others. */
  function reach(row) {
    reachable.firstElementChild.tabIndex = -1;
    row.firstElementChild.tabIndex = 0;
    reachable = row;
  }

  /** Returns the row that the URL fragment names, also for a part of its explanation; otherwise null. */
  function linkedRow() {
    const [, number] = /^#(?:(?:request|response)-)?(\d+)(?:-.+)?$/.exec(location.hash) || [];
    return number ? document.getElementById(number) : null;
  }

  /** Puts the filters and a fragment into the address, for Back, reloads and links. */
  function remember(fragment) {
    const query = new URLSearchParams(controls.filter((control) => control.value).map((control) => [control.id, control.value]));
    try {
      history.replaceState(null, "", location.pathname + (query.toString() ? "?" + query : "") + fragment);
    } catch (e) {
      // Browsers refuse frequent changes.
    }
  }

  /** Applies changed filters. A fragment that names a hidden row is dropped, because it would reset them on a reload. */
  function changeFilters() {
    unavailable.hidden = true;
    filter();
    const row = linkedRow();
    remember(row && row.hidden ? "" : location.hash);
  }

  /** Makes the filters and the open row match the address. */
  function restore() {
    const query = new URLSearchParams(location.search);
    controls.forEach((control) => (control.value = query.get(control.id) || ""));
    // A filter without options has no control.
    const unknown = ["api", "client", "broker", "topic", "group", "error"]
      .filter((name) => query.get(name) && document.getElementById(name)?.value !== query.get(name));
    controls.filter((control) => unknown.includes(control.id)).forEach((control) => (control.value = ""));
    const notes = unknown.map((name) => "No request has " + name + "=" + query.get(name) + ", so that filter is not applied.");
    if (/^#(?:(?:request|response)-)?\d/.test(location.hash) && !linkedRow()) {
      notes.push("The list has no row for " + location.hash + ".");
    }
    unavailable.textContent = notes.join(" ");
    unavailable.hidden = notes.length === 0;
    if (notes.length > 0) {
      unavailable.scrollIntoView({ block: "center" });
    }
    filter();
    go();
  }

  /** Runs a script from the page's directory. */
  function load(path) {
    return new Promise((resolve, reject) => {
      const script = document.createElement("script");
      script.src = path;
      script.onload = () => {
        script.remove();
        resolve(window.wirecord);
      };
      script.onerror = () => {
        script.remove();
        reject(new Error(path + " is missing: the page needs its whole directory."));
      };
      document.head.append(script);
    });
  }

  let explainer = null;

  /** Loads the explainer on first use, because it is larger than the list. */
  function loadExplainer() {
    explainer = explainer || load("assets/schemas.js").then(() => load("assets/explainer.js"));
    explainer.catch(() => (explainer = null));
    return explainer;
  }

  /** Returns the API key, the version, both frames, and any decoded records. */
  async function framesOf(row) {
    const [script, place] = row.dataset.frames.split("-");
    // Each script overwrites the same variable, so it is read at once.
    const frames = await load("frames/" + script + ".js").then((loaded) => loaded.frames);
    return frames[place];
  }

  function bytesOf(text) {
    return Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
  }

  function paragraph(text, name) {
    const element = document.createElement("p");
    element.className = name;
    element.textContent = text;
    return element;
  }

  /** Returns why only the beginning of a message is explained. */
  function whyCut(stored, captured, size) {
    const count = (number) => number.toLocaleString("en");
    return "This message has " + count(size) + " bytes. " + (stored < captured
      ? "To limit its size, the page stores only the first " + count(stored) + ". This command shows all fields and records:"
      : "The capture or recording has only the first " + count(stored) + ".");
  }

  /** Explains a frame in an element, and lets the user turn its pages. A frame that is stored in part comes with its captured size and a command. */
  function explain(place, frame, options) {
    const [text, captured, command] = [].concat(frame);
    const bytes = bytesOf(text);
    const size = new DataView(bytes.buffer).getInt32(0) + 4;
    const wireSize = bytes.length < size ? size : 0;
    const show = (page) => {
      place.innerHTML = wirecord.explain(bytes, { ...options, page, wireSize });
      if (wireSize) {
        const notice = paragraph(whyCut(bytes.length, captured || bytes.length, size), "notice cut");
        if (command) {
          const code = document.createElement("code");
          code.textContent = new TextDecoder().decode(bytesOf(command));
          notice.append(" ", code);
        }
        place.prepend(notice);
      }
      place.dispatchEvent(new Event("explained", { bubbles: true }));
    };
    place.className = "frame";
    place.tabIndex = -1;
    place.addEventListener("turn", (event) => {
      show(event.detail);
      // The button that had the focus is gone.
      place.focus({ preventScroll: true });
      // The filters and the row stay at the top of the window.
      place.style.scrollMarginTop = "calc(3.5rem + " + place.closest(".row").firstElementChild.offsetHeight + "px)";
      place.scrollIntoView();
    });
    show(0);
  }

  function link(id, text) {
    const element = document.createElement("a");
    element.href = "#" + id;
    element.textContent = text;
    return element;
  }

  /** Fills an opened row with its request and response. */
  async function fill(place, row) {
    if (!row.dataset.frames) {
      place.replaceChildren(paragraph("This is a SASL token. It is secret and was not stored.", "quiet"));
      return;
    }
    const [key, version, request, response, records] = (await Promise.all([framesOf(row), loadExplainer()]))[0];
    const parts = paragraph("", "parts");
    parts.append(link("request-" + row.id, "Request"));
    place.replaceChildren(parts);
    if (records) {
      const heading = document.createElement("h2");
      heading.textContent = "Decoded records";
      const lines = document.createElement("pre");
      lines.className = "decoded";
      lines.textContent = new TextDecoder().decode(bytesOf(records));
      place.append(heading, lines);
    }
    const add = (frame, options) => {
      const part = document.createElement("div");
      place.append(part);
      explain(part, frame, options);
    };
    add(request, { id: "request-" + row.id, heading: "Request" });
    if (response) {
      parts.append(link("response-" + row.id, "Response"));
      add(response, { api: key, version, kind: "response", id: "response-" + row.id, heading: "Response" });
    } else {
      parts.append("Response: " + Array.from(row.querySelectorAll(".errors, .remarks"), (note) => note.textContent).join(""));
    }
  }

  async function open(row) {
    if (row.classList.contains("open")) {
      return;
    }
    const place = document.createElement("div");
    place.className = "exchange";
    place.append(paragraph("Loading", "quiet"));
    row.append(place);
    row.classList.add("open");
    row.parentElement.classList.add("open");
    row.firstElementChild.setAttribute("aria-expanded", "true");
    try {
      await fill(place, row);
    } catch (e) {
      const failure = paragraph(e.message, "failure");
      failure.setAttribute("role", "alert");
      place.replaceChildren(failure);
    }
  }

  function close(row) {
    row.classList.remove("open");
    row.parentElement.classList.toggle("open", row.parentElement.querySelector(".row.open") !== null);
    row.querySelector(".exchange").remove();
    row.firstElementChild.setAttribute("aria-expanded", "false");
    if (linkedRow() === row) {
      remember("");
    }
  }

  function focus(row) {
    reach(row);
    row.firstElementChild.focus({ preventScroll: true });
  }

  /** Scrolls to the exchange in the URL fragment, and opens it. */
  async function go() {
    const row = linkedRow();
    if (!row) {
      return;
    }
    if (row.hidden) {
      form.reset();
      changeFilters();
    }
    if (row.classList.contains("open") && /-\d+-/.test(location.hash)) {
      return; // the browser follows a link within an explanation
    }
    focus(row);
    row.scrollIntoView();
    await open(row);
    (document.getElementById(location.hash.slice(1)) || row).scrollIntoView();
  }

  list.addEventListener("click", (event) => {
    const line = event.target.closest(".row > a");
    if (!line || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) {
      return;
    }
    event.preventDefault();
    const row = line.parentElement;
    focus(row);
    if (row.classList.contains("open")) {
      close(row);
    } else {
      // Setting location.hash would scroll.
      remember("#" + row.id);
      open(row);
    }
  });

  list.addEventListener("keydown", (event) => {
    const row = event.target.parentElement;
    if (!row.classList.contains("row") || event.ctrlKey || event.metaKey || event.altKey) {
      return;
    }
    if (event.key === "Escape" && row.classList.contains("open")) {
      close(row);
      return;
    }
    const shown = (from, step) => {
      let at = from;
      while (rows[at] && rows[at].hidden) {
        at += step;
      }
      return rows[at];
    };
    const at = rows.indexOf(row);
    const next = { ArrowDown: [at + 1, 1], ArrowUp: [at - 1, -1], Home: [0, 1], End: [rows.length - 1, -1] }[event.key];
    if (next) {
      event.preventDefault();
      const target = shown(...next);
      if (target) {
        focus(target);
        target.firstElementChild.scrollIntoView({ block: "nearest" });
      }
    }
  });

  document.addEventListener("keydown", (event) => {
    if (event.key === "/" && !form.contains(event.target)) {
      event.preventDefault();
      words.focus();
    }
  });

  if (wrong) {
    wrong.addEventListener("click", () => {
      error.value = error.value === "any" ? "" : "any";
      changeFilters();
    });
  }
  words.addEventListener("input", changeFilters);
  form.addEventListener("change", changeFilters);
  form.addEventListener("submit", (event) => event.preventDefault());
  form.hidden = false;
  reach(reachable);
  addEventListener("popstate", restore);
  // Not all browsers fire an event for a link to the current fragment.
  document.querySelectorAll(".findings a, .found a, .bars a").forEach((each) => each.addEventListener("click", () => {
    if (each.getAttribute("href") === location.hash) {
      go();
    }
  }));
  restore();
})();
