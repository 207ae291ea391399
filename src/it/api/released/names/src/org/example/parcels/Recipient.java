package org.example.parcels;

import java.util.Objects;

/** A bean. */
public class Recipient {
    private String name;
    private Integer floor;
    private boolean isBusiness;

    public String getName() {
        return name;
    }

    public void setName(String name) {
        this.name = name;
    }

    public Integer getFloor() {
        return floor;
    }

    public void setFloor(Integer floor) {
        this.floor = floor;
    }

    public boolean isBusiness() {
        return isBusiness;
    }

    public void setBusiness(boolean business) {
        isBusiness = business;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Recipient that
                && Objects.equals(name, that.name)
                && Objects.equals(floor, that.floor)
                && isBusiness == that.isBusiness;
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, floor, isBusiness);
    }
}
