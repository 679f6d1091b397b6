// The application around the guide's components. Tests call its global functions.
import { StrictMode, useState } from "react";
import { createRoot } from "react-dom/client";
import { BrowserRouter, Route, Routes, useNavigate, useParams } from "react-router";
import { logIn, users } from "./login";
import { Steps } from "./Steps";
import { Header, Product } from "./target/guide";

const ProductPage = () => <Product id={useParams().id} />;

function Application() {
    const [user, setUser] = useState();
    Object.assign(globalThis, {
        go: useNavigate(),
        accessToken: async () => (await users.getUser()).access_token,
        logIn: (name, seconds) => logIn(name, seconds).then(() => setUser(name)),
        logOut: () => users.removeUser().then(() => setUser(undefined)),
    });
    return !user ? <h1>Please log in</h1> : <div key={user}>
        <Header />
        <Routes>
            <Route path="/products/:id" element={<ProductPage />} />
            <Route path="/steps/:id" element={<Steps />} />
            <Route path="/routed/:id" element={<Steps routed />} />
            <Route path="*" element={<h1>All products</h1>} />
        </Routes>
    </div>;
}

createRoot(document.getElementById("app")).render(<StrictMode><BrowserRouter><Application /></BrowserRouter></StrictMode>);
